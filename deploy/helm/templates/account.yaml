apiVersion: v1
kind: ServiceAccount
metadata:
  name: valkey-operator
  namespace: {{ quote .Release.Namespace }}
  {{- include "valkey-operator.metadata" (list . (dict "annotations" (.Values.serviceAccount).annotations)) }}
{{- $clusterWide := "valkey-operator" }}
{{- if .Values.watchNamespace }}
{{- $clusterWide = "valkey-operator-menu" }}
{{- /* The operator's own namespace has its ConfigMap. A RoleBinding also lets it get the Namespace that the binding is in. */}}
{{- range list (toString .Values.watchNamespace) .Release.Namespace | uniq }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: valkey-operator
  namespace: {{ quote . }}
  {{- include "valkey-operator.metadata" (list $ dict) }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: valkey-operator
subjects:
  - kind: ServiceAccount
    name: valkey-operator
    namespace: {{ quote $.Release.Namespace }}
{{- end }}
---
# These kinds are cluster-scoped, so no RoleBinding can grant them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $clusterWide }}
  {{- include "valkey-operator.metadata" (list . dict) }}
rules:
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyimages, valkeyconfigs, valkeyroles]
    verbs: [get, list, watch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $clusterWide }}
  {{- include "valkey-operator.metadata" (list . dict) }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $clusterWide }}
subjects:
  - kind: ServiceAccount
    name: valkey-operator
    namespace: {{ quote .Release.Namespace }}
---
# Of two operators, the holder of this Lease leads. A single operator does not need it, and two without it both act.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: valkey-operator-lease
  namespace: {{ quote .Release.Namespace }}
  {{- include "valkey-operator.metadata" (list . dict) }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [valkey-operator]
    verbs: [get, patch]
  # Kubernetes can't limit this right to a name.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: valkey-operator-lease
  namespace: {{ quote .Release.Namespace }}
  {{- include "valkey-operator.metadata" (list . dict) }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: valkey-operator-lease
subjects:
  - kind: ServiceAccount
    name: valkey-operator
    namespace: {{ quote .Release.Namespace }}
