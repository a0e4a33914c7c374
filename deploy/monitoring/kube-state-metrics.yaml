# For kube-state-metrics' option --custom-resource-state-config-file. It needs the rights in rights.yaml.
kind: CustomResourceStateMetrics
spec:
  resources:
    - groupVersionKind: {group: valkey.gomomento.com, version: v1alpha1, kind: ValkeyCluster}
      metricNamePrefix: valkey_cluster
      errorLogV: 4 # a new object has no status yet
      labelsFromPath:
        namespace: [metadata, namespace]
        cluster_name: [metadata, name]
      metrics:
        - name: state
          help: 1 for the present state.
          each:
            type: StateSet
            stateSet: {path: [status, state], labelName: state, list: [Creating, Active, Updating, Invalid, Failed]}
        - name: created
          help: When the cluster was created, in seconds since 1970.
          each:
            type: Gauge
            gauge: {path: [metadata, creationTimestamp]}
        - name: condition
          help: 1 if the condition is true.
          each:
            type: Gauge
            gauge: {path: [status, conditions], valueFrom: [status], labelsFromPath: {type: [type]}}
        - name: shards
          help: Shards that serve slots.
          each:
            type: Gauge
            gauge: {path: [status, shards]}
        - name: ready_nodes
          help: Nodes that are Active and Ready.
          each:
            type: Gauge
            gauge: {path: [status, readyNodes]}
        - name: desired_nodes
          help: Nodes that the cluster should have.
          each:
            type: Gauge
            gauge: {path: [status, desiredNodes]}
    - groupVersionKind: {group: valkey.gomomento.com, version: v1alpha1, kind: ValkeyNode}
      metricNamePrefix: valkey_node
      errorLogV: 4
      labelsFromPath:
        namespace: [metadata, namespace]
        cluster_name: [spec, clusterName]
        shard: [spec, shard]
        node_name: [metadata, name]
      metrics:
        - name: created
          help: When the node was created, in seconds since 1970.
          labelsFromPath: {ordinal: [spec, ordinal], replaces: [spec, replaces]}
          each:
            type: Gauge
            gauge: {path: [metadata, creationTimestamp]}
        - name: sampled
          help: When the last sample was taken, in seconds since 1970.
          each:
            type: Gauge
            gauge: {path: [status, utilization, sampledAt]}
        - name: cpu_percent
          help: CPU use, in percent of the pod's CPU.
          each:
            type: Gauge
            gauge: {path: [status, utilization, cpuPercent]}
        - name: memory_percent
          help: Memory, in percent of maxmemory.
          each:
            type: Gauge
            gauge: {path: [status, utilization, memoryPercent]}
        - name: ops_per_second
          help: Commands of clients.
          each:
            type: Gauge
            gauge: {path: [status, utilization, opsPerSecond]}
        - name: clients
          help: Connections of clients.
          each:
            type: Gauge
            gauge: {path: [status, utilization, connectedClients]}
        - name: network_in_bytes_per_second
          help: Bytes from clients.
          each:
            type: Gauge
            gauge: {path: [status, utilization, networkInBytesPerSecond]}
        - name: network_out_bytes_per_second
          help: Bytes to clients.
          each:
            type: Gauge
            gauge: {path: [status, utilization, networkOutBytesPerSecond]}
