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
  # Objects that users declare. The operator reads them, and never writes their spec.
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyimages, valkeyconfigs, valkeyroles]
    verbs: [get, list, watch]
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters]
    verbs: [get, list, watch]
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters/status, valkeynodes/status, valkeyconfigs/status]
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
  # The volumes of spec.storage. Without these rights, only clusters without volumes work.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
  # Warns of a StorageClass that keeps the disk of each replaced pod. Without it, only that warning is missing.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  # Backups. The operator creates them on a schedule, and deletes them by the cluster's retention.
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeybackups]
    verbs: [get, list, watch, create, delete]
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeybackups/status]
    verbs: [patch]
  # The pod that runs a backup, a restore or an import reports its progress in the last line of its log.
  # A request for a server's log also shows whether its Kubernetes node is lost.
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # Gives a running pod more or less CPU and memory. Without it, such changes replace the pod.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  - apiGroups: [""]
    resources: [services, configmaps, secrets]
    verbs: [get, list, watch, create, patch]
  # Leads clients to the primary of a standalone cluster, and to each pod from outside of Kubernetes, and names the
  # stable addresses of a cluster with TLS. Without these rights, only clusters that use none of that work.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch, create, patch, delete]
  # OpenShift asks for this right before an EndpointSlice may name a pod. Elsewhere it means nothing.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices/restricted]
    verbs: [create]
  - apiGroups: [""]
    resources: [services]
    verbs: [delete]
  # Replaces the immutable Secret with the internal users' passwords. Without it, everything but their rotation works.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [delete]
  # Writes labels, owners, and the annotations that survive the restore of a namespace. Removes the finalizers of v0.6.
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters, valkeynodes, valkeybackups]
    verbs: [patch]
  # Removes the ACL file of v0.6. OwnerReferencesPermissionEnforcement also asks for these before a restored object gets an owner.
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [delete]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [delete]
  # Moves members away from machines that are drained, and apart from each other.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  # Reads a namespace's labels if a ValkeyConfig has a namespaceSelector. Without it, clusters with such a ValkeyConfig are refused.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # Tells of scaling, failovers and other turning points.
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch]
  # Closes the cluster bus to other pods. Without these rights, it stays open, and the cluster's status says so.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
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
# Of two operators, the holder of this Lease leads. A single operator does not need it, and two without it both act.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: valkey-operator-lease
  namespace: valkey-operator
  labels:
    app.kubernetes.io/name: valkey-operator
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
  namespace: valkey-operator
  labels:
    app.kubernetes.io/name: valkey-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: valkey-operator-lease
subjects:
  - kind: ServiceAccount
    name: valkey-operator
    namespace: valkey-operator
---
# Becomes a part of Kubernetes' roles view, edit and admin.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: valkey-view
  labels:
    app.kubernetes.io/name: valkey-operator
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters, valkeyclusters/scale, valkeynodes, valkeybackups]
    verbs: [get, list, watch]
---
# Becomes a part of edit and admin.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: valkey-edit
  labels:
    app.kubernetes.io/name: valkey-operator
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters, valkeyclusters/scale, valkeybackups]
    verbs: [create, update, patch, delete, deletecollection]
---
# Becomes a part of the role of a Service Binding controller, which finds a cluster's Secret in status.binding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: valkey-service-binding
  labels:
    app.kubernetes.io/name: valkey-operator
    servicebinding.io/controller: "true"
rules:
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters]
    verbs: [get, list, watch]
---
# Refuses at kubectl apply what the schemas can't. Without it, wrong values of spec.valkey and spec.resources make clusters Invalid.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: valkeyconfigs
  labels:
    app.kubernetes.io/name: valkey-operator
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [valkey.gomomento.com], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [valkeyconfigs, valkeyclusters]}
  matchConditions:
    - {name: spec-changes, expression: oldObject == null || object.spec != oldObject.spec}
  variables:
    - {name: valkey, expression: "dyn(object.spec).?valkey.orValue(null) == null ? {} : dyn(object.spec).valkey"}
    - {name: cpu, expression: "dyn(object.spec).?resources.orValue(null) == null ? 1 : dyn(object.spec).resources.?cpu.orValue(1)"}
    # kubectl apply drops a field without a value from a new object. Only its annotation still has the field.
    - name: blank
      expression: >-
        oldObject != null || object.kind != 'ValkeyCluster' ? [] : ['mode', 'tls', 'bootstrap'].filter(name,
        object.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue('').contains('"' + name + '":null'))
    - name: misnamed
      expression: variables.valkey.filter(name, !name.matches('^[A-Za-z0-9._-]{1,128}$'))
    - name: owned
      expression: >-
        variables.valkey.filter(name, name.matches('(?i)^(daemonize|supervised|pidfile|logfile|cluster-allow-replica-migration|cluster-port|cluster-preferred-endpoint-type|replicaof|slaveof|user|requirepass|primaryauth|primaryuser|masterauth|masteruser|rename-command|include|tls-.*|cluster-announce-.*)$'))
    - name: unreadable
      expression: >-
        variables.valkey.filter(name, (type(variables.valkey[name]) == list ? variables.valkey[name] : [variables.valkey[name]])
        .exists(value, value == null || type(value) == map || type(value) == list || string(value).size() > 1024
        || string(value).trim().matches('[\\x00-\\x1f\\x7f-\\x9f]')))
  validations:
    - expression: variables.blank == []
      messageExpression: >-
        "spec." + variables.blank[0] + " has no value, and cannot be set after the cluster was created; remove the line, or write "
        + {"mode": "mode: Standalone or mode: Cluster", "tls": "tls: {secretRef: NAME}",
        "bootstrap": "bootstrap: {restore: {backupRef: NAME}}"}[variables.blank[0]]
    - expression: variables.misnamed == []
      messageExpression: >-
        "spec.valkey has a directive '" + variables.misnamed.join("', '").replace("\n", "?")
        + "', but the name of a directive may contain only letters, digits, '-', '_' and '.', as in hz: 20"
    - expression: variables.owned == []
      messageExpression: >-
        "spec.valkey sets '" + variables.owned.join("', '")
        + "', but only the operator may set it; passwords and rights belong in acl, certificates in tls"
    - expression: variables.unreadable == []
      messageExpression: >-
        "spec.valkey sets '" + variables.unreadable.join("', '")
        + "', but a value must be one line of up to 1024 characters, or a list of them, as in save: [900 1, 300 10]"
    - expression: >-
        type(variables.cpu) != map && type(variables.cpu) != list && isQuantity(string(variables.cpu))
        && !quantity(string(variables.cpu)).isLessThan(quantity('1m')) && !quantity(string(variables.cpu)).isGreaterThan(quantity('4096'))
      messageExpression: >-
        "spec.resources.cpu is '" + string(variables.cpu) + "', allowed is a quantity from 1m to 4096, such as 500m or 2"
      message: spec.resources.cpu must be a quantity from 1m to 4096, such as 500m or 2
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: valkeyconfigs
  labels:
    app.kubernetes.io/name: valkey-operator
spec:
  policyName: valkeyconfigs
  validationActions: [Deny]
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
  # The image of the pods that run backups, restores and imports. Without it, the operator takes the image of its own pod.
  # moverImage: registry.example.com/valkey-operator:v0.11.0
  # The proxy through which movers reach S3, and the hosts that they reach without it.
  # moverProxy: http://proxy.example.com:3128
  # moverNoProxy: .svc,.cluster.local
  # Whether a mover without credentials may use the role of its Kubernetes node: never or fallback.
  # moverNodeRole: never
  # What carries the operator's commands to the servers: socket or glide.
  # transport: socket
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: valkey-operator
  namespace: valkey-operator
  labels:
    app.kubernetes.io/name: valkey-operator
spec:
  # Without the field replicas, one operator runs, and applying this file again keeps the number that you have scaled to.
  # The old operator stops only after the new one has run for 10 s. So it keeps running if the new image can't be pulled,
  # or crashes at start. Two operators at once are safe.
  minReadySeconds: 10
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      # As in v0.6, because a selector can't be changed.
      app: valkey-operator
  template:
    metadata:
      labels:
        app: valkey-operator
        app.kubernetes.io/name: valkey-operator
        # The operator must not run behind a service mesh. The mesh's proxy also accepts connections to servers that it
        # can't reach, and such servers would look frozen.
        sidecar.istio.io/inject: "false"
        istio.io/dataplane-mode: none
        kuma.io/sidecar-injection: disabled
      annotations:
        consul.hashicorp.com/connect-inject: "false"
        linkerd.io/inject: disabled
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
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
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          # With DoNotSchedule, a full Kubernetes node counts as a place for the next pod, and an upgrade can wait for it forever.
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: valkey-operator
              app.kubernetes.io/name: valkey-operator
          # Old pods don't count during an upgrade. Otherwise both new pods could land on one Kubernetes node.
          matchLabelKeys: [pod-template-hash]
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      nodeSelector:
        kubernetes.io/os: linux
      containers:
        - name: operator
          # No image is published, and no registry can have this name. Load your build under it, or name your own registry.
          image: unpublished.invalid/valkey-operator:v0.11.0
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
