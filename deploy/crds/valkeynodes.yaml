apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: valkeynodes.valkey.gomomento.com
  labels:
    app.kubernetes.io/part-of: valkey-operator
spec:
  group: valkey.gomomento.com
  scope: Namespaced
  names:
    kind: ValkeyNode
    listKind: ValkeyNodeList
    plural: valkeynodes
    singular: valkeynode
    shortNames: [vkn]
    categories: [valkey]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: Cluster, type: string, jsonPath: .spec.clusterName}
        - {name: Shard, type: integer, jsonPath: .spec.shard}
        - {name: Role, type: string, jsonPath: .status.role}
        - {name: Lifecycle, type: string, jsonPath: .status.lifecycle}
        - {name: IP, type: string, jsonPath: .status.podIP}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: CPU%, type: number, jsonPath: .status.utilization.cpuPercent, priority: 1}
        - {name: Memory%, type: number, jsonPath: .status.utilization.memoryPercent, priority: 1}
        - {name: Ops/s, type: number, jsonPath: .status.utilization.opsPerSecond, priority: 1}
        - {name: Sampled, type: date, jsonPath: .status.utilization.sampledAt, priority: 1}
        - {name: Image, type: string, jsonPath: .spec.image}
      schema:
        openAPIV3Schema:
          type: object
          description: The operator's record of one pod of a ValkeyCluster. You can read it, but only the operator may change it.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              # A ValkeyNode of v0.6 keeps its own fields, and has no shard and ordinal until it is adopted.
              # New ones have its image and shardIndex, too.
              x-kubernetes-preserve-unknown-fields: true
              required: [clusterName]
              x-kubernetes-validations:
                - rule: self.clusterName == oldSelf.clusterName
                  fieldPath: .clusterName
                  messageExpression: >-
                    'clusterName is \'' + self.clusterName + '\', but it cannot be changed from \'' + oldSelf.clusterName + '\''
                  message: clusterName cannot be changed
              properties:
                clusterName:
                  type: string
                  description: Name of the ValkeyCluster, in the same namespace.
                  minLength: 1
                  maxLength: 57
                shard:
                  type: integer
                  format: int32
                  description: Index of the pod's shard, from 0.
                  minimum: 0
                  maximum: 16383
                ordinal:
                  type: integer
                  format: int32
                  description: The pod's number within its shard, from 0. A pod with any number can be the primary.
                  minimum: 0
                replaces:
                  type: string
                  description: Name of the pod that this one replaces.
                  minLength: 1
                  maxLength: 63
            status:
              type: object
              properties:
                lifecycle:
                  type: string
                  description: The pod's stage between its creation and its removal.
                  enum: [Joining, Active, Leaving]
                role:
                  type: string
                  description: The pod's role when it was last seen.
                  enum: [primary, replica]
                podUID:
                  type: string
                  description: UID of the pod. If it is set and the pod is missing, the pod is lost.
                podIP:
                  type: string
                  description: The pod's address when it was last seen.
                nodeId:
                  type: string
                  description: The node id of the server, 40 hex digits, when it was last seen.
                  pattern: ^[0-9a-f]{40}$
                utilization:
                  type: object
                  description: >-
                    The last sample of the pod's load. If no newer one was taken, it keeps its time. One is taken every 30 s.
                  properties:
                    cpuPercent:
                      type: number
                      description: CPU use, in percent of the CPU that the pod gets.
                    memoryPercent:
                      type: number
                      description: Used memory, in percent of maxmemory.
                    memoryUsedBytes:
                      type: integer
                      format: int64
                      description: Memory used by the data and its overhead.
                    memoryMaxBytes:
                      type: integer
                      format: int64
                      description: The server's maxmemory.
                    opsPerSecond:
                      type: number
                      description: Commands of clients per second. On a replica, keys read per second.
                    connectedClients:
                      type: integer
                      format: int64
                      description: Number of client connections.
                    networkInBytesPerSecond:
                      type: number
                      description: Bytes received per second.
                    networkOutBytesPerSecond:
                      type: number
                      description: Bytes sent per second.
                    lagBytes:
                      type: integer
                      format: int64
                      description: How far a replica is behind its primary.
                    connectionsPercent:
                      type: number
                      description: Connections, in percent of maxclients. Those of replicas and of the cluster bus count, too.
                    evicts:
                      type: boolean
                      description: True if the server evicts keys when it is full, and false if it may refuse writes then.
                    evictedKeys:
                      type: integer
                      format: int64
                      description: Keys that were evicted since the sample before.
                    refusedConnections:
                      type: integer
                      format: int64
                      description: Connections above maxclients that were refused since the sample before.
                    refusedWrites:
                      type: integer
                      format: int64
                      description: Commands that have failed since the sample before, for lack of memory, disk space or replicas.
                    hitPercent:
                      type: number
                      description: Lookups that have found their key, in percent. It is missing if there was no lookup.
                    meanCommandMicros:
                      type: number
                      description: Mean time that the server has spent on a command, in microseconds. It is missing if there was no command.
                    slowestCommandMicros:
                      type: integer
                      format: int64
                      description: Time of the slowest command that has entered the slow log since the sample before, in microseconds, or 0.
                    sampledAt:
                      type: string
                      format: date-time
                      description: When the sample was taken.
