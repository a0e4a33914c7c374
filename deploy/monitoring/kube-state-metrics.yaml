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
        - name: certificate_not_before
          help: When the first to expire of the certificates in use became valid, in seconds since 1970.
          each:
            type: Gauge
            gauge: {path: [status, certificate, notBefore]}
        - name: certificate_not_after
          help: When the first to expire of the certificates in use expires, in seconds since 1970.
          each:
            type: Gauge
            gauge: {path: [status, certificate, notAfter]}
        - name: backup_last_success
          help: When the newest completed backup was taken, in seconds since 1970.
          each:
            type: Gauge
            gauge: {path: [status, backup, lastSuccess]}
        - name: backup_next
          help: When the next scheduled backup is due, in seconds since 1970.
          each:
            type: Gauge
            gauge: {path: [status, backup, next]}
        - name: journal_until
          help: The store has every write up to this time, in seconds since 1970.
          each:
            type: Gauge
            gauge: {path: [status, backup, continuous, until]}
        - name: journal_gap_end
          help: When a gap of the journal ended, in seconds since 1970.
          each:
            type: Gauge
            gauge: {path: [status, backup, continuous, gaps], valueFrom: [until], labelsFromPath: {from: [from], until: [until]}}
        - name: standby
          help: 1 for a standby that is not promoted.
          each:
            type: Gauge
            gauge: {path: [spec, bootstrap, restore, follow]}
        - name: restore_reached
          help: The data from a journal has every write up to this time, in seconds since 1970.
          each:
            type: Gauge
            gauge: {path: [status, restore, reached]}
        - name: restore_state
          help: 1 for the present state of a restore.
          each:
            type: StateSet
            stateSet: {path: [status, restore, state], labelName: state, list: [Pending, Running, Following, Completed, Failed]}
        - name: restore_failures
          help: Attempts of the restore that have failed.
          each:
            type: Gauge
            gauge: {path: [status, restore, failures]}
        - name: restore_copied_keys
          help: Keys that the restore has written.
          each:
            type: Gauge
            gauge: {path: [status, restore, copiedKeys]}
        - name: restore_copied_bytes
          help: Bytes that the restore has read.
          each:
            type: Gauge
            gauge: {path: [status, restore, copiedBytes]}
        - name: import_state
          help: 1 for the present state of an import.
          each:
            type: StateSet
            stateSet: {path: [status, import, state], labelName: state, list: [Pending, Running, Following, Scanned, Completed, Failed]}
        - name: import_failures
          help: Attempts of the import that have failed.
          each:
            type: Gauge
            gauge: {path: [status, import, failures]}
        - name: import_copied_keys
          help: Keys that the import has written.
          each:
            type: Gauge
            gauge: {path: [status, import, copiedKeys]}
        - name: import_copied_bytes
          help: Bytes that the import has read.
          each:
            type: Gauge
            gauge: {path: [status, import, copiedBytes]}
        - name: import_lag_bytes
          help: Bytes that the import is behind its source.
          each:
            type: Gauge
            gauge: {path: [status, import, lagBytes]}
    - groupVersionKind: {group: valkey.gomomento.com, version: v1alpha1, kind: ValkeyBackup}
      metricNamePrefix: valkey_backup
      errorLogV: 4
      labelsFromPath:
        namespace: [metadata, namespace]
        cluster_name: [spec, clusterRef]
        backup_name: [metadata, name]
      metrics:
        - name: state
          help: 1 for the present state.
          each:
            type: StateSet
            stateSet: {path: [status, state], labelName: state, list: [Pending, Running, Completed, Failed]}
        - name: bytes
          help: Size of the backup.
          each:
            type: Gauge
            gauge: {path: [status, bytes]}
        - name: keys
          help: Keys in the backup.
          each:
            type: Gauge
            gauge: {path: [status, keys]}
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
        - name: lag_bytes
          help: Bytes that a replica has yet to receive.
          each:
            type: Gauge
            gauge: {path: [status, utilization, lagBytes]}
        - name: connections_percent
          help: Connections, in percent of maxclients.
          each:
            type: Gauge
            gauge: {path: [status, utilization, connectionsPercent]}
        - name: evicts
          help: 1 if the server evicts keys when it is full.
          each:
            type: Gauge
            gauge: {path: [status, utilization, evicts]}
        - name: evicted_keys
          help: Keys that were evicted in the 30 s of the last sample.
          each:
            type: Gauge
            gauge: {path: [status, utilization, evictedKeys]}
        - name: refused_connections
          help: Connections that were refused in the 30 s of the last sample.
          each:
            type: Gauge
            gauge: {path: [status, utilization, refusedConnections]}
        - name: refused_writes
          help: Writes that were refused in the 30 s of the last sample.
          each:
            type: Gauge
            gauge: {path: [status, utilization, refusedWrites]}
        - name: hit_percent
          help: Lookups that have found their key, in percent.
          each:
            type: Gauge
            gauge: {path: [status, utilization, hitPercent]}
        - name: mean_command_micros
          help: Mean time of a command, in microseconds.
          each:
            type: Gauge
            gauge: {path: [status, utilization, meanCommandMicros]}
        - name: slowest_command_micros
          help: Time of the slowest command in the slow log, in microseconds.
          each:
            type: Gauge
            gauge: {path: [status, utilization, slowestCommandMicros]}
