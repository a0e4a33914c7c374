# Its own namespace has its ConfigMap.
{{ range list .Values.watchNamespace .Release.Namespace | uniq }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: valkey-operator, namespace: {{ quote . }} }
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: valkey-operator}
subjects: [{kind: ServiceAccount, name: valkey-operator, namespace: {{ quote $.Release.Namespace }} }]
---
{{ end }}
# These kinds are in no namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: valkey-operator-menu}
rules:
  - {apiGroups: [valkey.gomomento.com], resources: [valkeyimages, valkeyconfigs, valkeyroles], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [nodes], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: valkey-operator-menu}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: valkey-operator-menu}
subjects: [{kind: ServiceAccount, name: valkey-operator, namespace: valkey-operator }]
