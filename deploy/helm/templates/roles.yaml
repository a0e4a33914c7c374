apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: valkey-operator
  {{- include "valkey-operator.metadata" (list . dict) }}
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
  # Leads clients to the primary of a standalone cluster, and to each pod from outside of Kubernetes. Without these
  # rights, only clusters that use neither work.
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
# Becomes a part of Kubernetes' roles view, edit and admin.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: valkey-view
  {{- include "valkey-operator.metadata" (list . (dict "labels" (dict "rbac.authorization.k8s.io/aggregate-to-view" "true"))) }}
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
  {{- include "valkey-operator.metadata" (list . (dict "labels" (dict "rbac.authorization.k8s.io/aggregate-to-edit" "true"))) }}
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
  {{- include "valkey-operator.metadata" (list . (dict "labels" (dict "servicebinding.io/controller" "true"))) }}
rules:
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters]
    verbs: [get, list, watch]
