# The operator: one process for all namespaces. Apply deploy/crds first.
apiVersion: v1
kind: Namespace
metadata:
  name: valkey-operator
  labels:
    app.kubernetes.io/name: valkey-operator
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: valkey-operator
  namespace: valkey-operator
  labels:
    app.kubernetes.io/name: valkey-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: valkey-operator
  labels:
    app.kubernetes.io/name: valkey-operator
rules:
  # Objects that users declare. The operator reads them and only writes their status.
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyimages, valkeyconfigs, valkeyroles]
    verbs: [get, list, watch]
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters]
    verbs: [get, list, watch]
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters/status, valkeynodes/status]
    verbs: [patch]
  # Needed if the admission plugin OwnerReferencesPermissionEnforcement is on, because the operator's objects block the
  # deletion of their ValkeyCluster.
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters/finalizers]
    verbs: [update]
  # Objects that the operator creates for a cluster. Kubernetes deletes them together with their cluster.
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeynodes]
    verbs: [get, list, watch, create, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, create, patch, delete]
  # Gives a running pod more or less CPU and memory. Without it, such changes replace the pod.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  - apiGroups: [""]
    resources: [services, configmaps, secrets]
    verbs: [get, list, watch, create, patch]
  # Replaces the immutable Secret with the internal users' passwords. Without it, everything but their rotation works.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [delete]
  # Moves members away from machines that are drained, and apart from each other.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  # Tells of scaling, failovers and other turning points.
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: valkey-operator
  labels:
    app.kubernetes.io/name: valkey-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: valkey-operator
subjects:
  - kind: ServiceAccount
    name: valkey-operator
    namespace: valkey-operator
---
# The operator reads this once, when it starts.
apiVersion: v1
kind: ConfigMap
metadata:
  name: valkey-operator-config
  namespace: valkey-operator
  labels:
    app.kubernetes.io/name: valkey-operator
data:
  # For clusters without a zoneSpread of their own: bestEffort or required.
  defaultZoneSpread: bestEffort
  # Serves the operator's own metrics. Without it, no port is open.
  # metricsPort: "8080"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: valkey-operator
  namespace: valkey-operator
  labels:
    app.kubernetes.io/name: valkey-operator
spec:
  replicas: 1
  # Two operators at once are safe but have no advantage, so the old one stops first.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: valkey-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: valkey-operator
        # The operator must not run behind a service mesh. The mesh's proxy also accepts connections to servers that it
        # can't reach, and such servers would look frozen.
        sidecar.istio.io/inject: "false"
      annotations:
        linkerd.io/inject: disabled
    spec:
      serviceAccountName: valkey-operator
      enableServiceLinks: false
      # If its machine is lost, the operator is replaced after about 1 min. By default, Kubernetes would wait 5 min longer.
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 15
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 15
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      # The native library of the Valkey client is only included for amd64.
      nodeSelector:
        kubernetes.io/arch: amd64
      containers:
        - name: operator
          image: docker.io/gomomento/valkey-operator:0.7.0
          imagePullPolicy: IfNotPresent
          env:
            - name: RUST_LOG
              value: info
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
            limits:
              memory: 384Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            # The Valkey client unpacks its native library here.
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
