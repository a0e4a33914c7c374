# Prometheus rules for the metrics of kube-state-metrics.yaml. The groups also fit into the spec of a PrometheusRule.
groups:
  - name: valkey
    rules:
      # This also finds a cluster without any status, and one that goes from one bad state to the next. A new cluster is
      # not stuck while data arrives, nor while its import waits for the cut-over, which may last for days, nor while it is a standby.
      - alert: ValkeyClusterNotActive
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_created)
          unless on (namespace, cluster_name) valkey_cluster_state{state="Active"} == 1
          unless on (namespace, cluster_name) (
            valkey_cluster_state{state="Creating"} == 1 and on (namespace, cluster_name) (
              valkey_cluster_import_state{state=~"Following|Scanned"} == 1 or valkey_cluster_restore_state{state="Following"} == 1
              or delta(valkey_cluster_import_copied_keys[5m]) > 0 or delta(valkey_cluster_import_copied_bytes[5m]) > 0
              or delta(valkey_cluster_restore_copied_keys[5m]) > 0 or delta(valkey_cluster_restore_copied_bytes[5m]) > 0))
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cluster_name }} is not Active; status.message says why"
      # A failover takes seconds. A new cluster has no clients yet, and one that wakes up gets five minutes to load its data.
      - alert: ValkeyClusterUnavailable
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_condition{type="Available"}) == 0
          unless on (namespace, cluster_name) valkey_cluster_state{state=~"Creating|Failed"} == 1
          unless on (namespace, cluster_name) max_over_time(valkey_cluster_condition{type="Hibernating"}[5m]) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cluster_name }} does not serve all its keys; status.message says why"
      # A cache is meant to be full. With a volatile policy and many keys without a TTL, only its evictions show that it is one.
      - alert: ValkeyMemoryNearlyFull
        expr: >-
          max by (namespace, cluster_name) (
            valkey_node_memory_percent > 90 and valkey_node_evicts == 0 and valkey_node_sampled > time() - 120
            unless on (namespace, cluster_name, shard) max_over_time(valkey_node_evicted_keys[1h]) > 0)
          unless on (namespace, cluster_name) valkey_cluster_condition{type="Hibernating"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A server of {{ $labels.namespace }}/{{ $labels.cluster_name }} uses over 90 % of its maxmemory, and will refuse writes at 100 %; raise spec.resources.memory, and maxmemory if you have set it"
      # A primary refuses writes for a moment when its replica crashes, which shows in one or two samples.
      - alert: ValkeyWritesRefused
        expr: >-
          max by (namespace, cluster_name) (valkey_node_refused_writes > 0 and valkey_node_sampled > time() - 120)
          unless on (namespace, cluster_name) valkey_cluster_condition{type="Hibernating"} == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cluster_name }} refuses writes for lack of memory, disk space or replicas; kubectl valkey explain says which"
      - alert: ValkeyConnectionsRunningOut
        expr: >-
          max by (namespace, cluster_name) (
            (valkey_node_connections_percent > 80 or valkey_node_refused_connections > 0) and valkey_node_sampled > time() - 120)
          unless on (namespace, cluster_name) valkey_cluster_condition{type="Hibernating"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A server of {{ $labels.namespace }}/{{ $labels.cluster_name }} uses over 80 % of its maxclients, or refuses connections; look for a client that leaks them"
      - alert: ValkeyClusterPaused
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_condition{type="Paused"}) == 1
          unless on (namespace, cluster_name) valkey_cluster_condition{type="Hibernating"} == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cluster_name }} is paused, so the operator does no failover or repair; set spec.paused to false"
      - alert: ValkeyKeysDropped
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_condition{type="KeysDropped"}) == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cluster_name }} has lost most of its keys; the condition KeysDropped names the backup from before"
      - alert: ValkeyDataLost
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_condition{type="DataLost"}) == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cluster_name }} has lost data; the condition DataLost says which"
      - alert: ValkeyBackupFailing
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_condition{type="BackupFailing"}) == 1
          unless on (namespace, cluster_name) valkey_cluster_condition{type="Hibernating"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The backups of {{ $labels.namespace }}/{{ $labels.cluster_name }} fail or are overdue; the condition BackupFailing says why"
      # This needs no operator that would set a condition. A cluster that is being created has nothing to back up.
      - alert: ValkeyBackupOverdue
        expr: >-
          time() - max by (namespace, cluster_name) (valkey_cluster_backup_next) > 3600
          unless on (namespace, cluster_name) valkey_cluster_state{state="Creating"} == 1
          unless on (namespace, cluster_name) max_over_time(valkey_cluster_condition{type="Hibernating"}[5m]) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A backup of {{ $labels.namespace }}/{{ $labels.cluster_name }} was due more than an hour ago; check that the operator runs"
      - alert: ValkeyJournalGap
        expr: >-
          time() - max by (namespace, cluster_name, from, until) (valkey_cluster_journal_gap_end) < 3600
        labels: {severity: warning}
        annotations:
          summary: "The journal of {{ $labels.namespace }}/{{ $labels.cluster_name }} can't restore the times from {{ $labels.from }} until {{ $labels.until }}"
      # A source that nobody writes to stores a file a minute.
      - alert: ValkeyStandbyBehind
        expr: >-
          time() - max by (namespace, cluster_name) (valkey_cluster_restore_reached) > 120
          and on (namespace, cluster_name) valkey_cluster_standby == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The standby {{ $labels.namespace }}/{{ $labels.cluster_name }} is more than two minutes behind; look at its source and at status.restore.message"
      # The count also finds attempts that fail again and again, which are Pending and Running by turns.
      - alert: ValkeyRestoreFailed
        expr: >-
          max by (namespace, cluster_name) (
            valkey_cluster_restore_state{state="Failed"} == 1 or valkey_cluster_restore_failures >= 3)
          unless on (namespace, cluster_name) valkey_cluster_restore_state{state=~"Following|Completed"} == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The restore of {{ $labels.namespace }}/{{ $labels.cluster_name }} fails; status.restore.message says why"
      - alert: ValkeyRestoreWaiting
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_restore_state{state="Pending"}) == 1
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "The restore of {{ $labels.namespace }}/{{ $labels.cluster_name }} does not begin; status.restore.message says what it waits for"
      # Only a warning, because the source still serves the clients.
      - alert: ValkeyImportFailed
        expr: >-
          max by (namespace, cluster_name) (
            valkey_cluster_import_state{state="Failed"} == 1 or valkey_cluster_import_failures >= 3)
          unless on (namespace, cluster_name) valkey_cluster_import_state{state=~"Following|Scanned|Completed"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The import into {{ $labels.namespace }}/{{ $labels.cluster_name }} fails; status.import.message says why"
      - alert: ValkeyVolumeAtRisk
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_condition{type="VolumeAtRisk"}) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "A volume of {{ $labels.namespace }}/{{ $labels.cluster_name }} is full, filling up or slow, or could not be read after a power cut; the condition VolumeAtRisk says which"
      # This needs the kubelet's metrics. The name of a member's claim is that of its cluster with two suffixes.
      - alert: ValkeyVolumeFillingUp
        expr: >-
          label_replace(
            min by (namespace, persistentvolumeclaim) (kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes) < 0.2,
            "cluster_name", "$1", "persistentvolumeclaim", "(.+)-[0-9a-f]{5}-[0-9a-f]{5}")
          and on (namespace, cluster_name) valkey_cluster_created
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Less than 20 % of the volume {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }} is free; raise spec.storage.size"
      # cert-manager renews when a third of a certificate's life is left. So a renewal is overdue when a quarter is left, but
      # never earlier than 30 days before the end. The condition stands in while the two times are not reported.
      - alert: ValkeyCertificateExpiring
        expr: >-
          max by (namespace, cluster_name) (
            valkey_cluster_certificate_not_after - time()
            < clamp_max((valkey_cluster_certificate_not_after - valkey_cluster_certificate_not_before) / 4, 30 * 86400))
          or (
            max by (namespace, cluster_name) (valkey_cluster_condition{type="CertificateExpiringSoon"}) == 1
            unless on (namespace, cluster_name) valkey_cluster_certificate_not_after)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The renewal of a certificate of {{ $labels.namespace }}/{{ $labels.cluster_name }} is overdue; status.certificate says when it expires"
      # A roll replaces each seat of a shard once, however many replicas it has.
      - alert: ValkeyPodChurn
        expr: >-
          count by (namespace, cluster_name, shard, ordinal) (
            max by (namespace, cluster_name, shard, ordinal, node_name) (
              last_over_time(valkey_node_created{replaces!=""}[30m])) > time() - 1800) >= 3
        labels: {severity: warning}
        annotations:
          summary: "A node of shard {{ $labels.shard }} of {{ $labels.namespace }}/{{ $labels.cluster_name }} is replaced again and again"
      - alert: ValkeyOperatorDown
        expr: >-
          absent(kube_deployment_status_replicas_available{deployment="valkey-operator"} > 0)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The Valkey operator does not run, or kube-state-metrics does not report it"
      - alert: ValkeyOperatorSilent
        expr: >-
          time() - max(valkey_node_sampled
            unless on (namespace, cluster_name) valkey_cluster_condition{type="Hibernating"} == 1) > 90
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The Valkey operator samples no node any more"
  # Each sample holds the GiB-hours of one minute, so sum_over_time gives those of any period, also for a cluster that is gone.
  # The divisor 60 belongs to the interval, so change neither without the other.
  - name: valkey-usage
    interval: 1m
    rules:
      # This counts the memory limit of the server in each running pod, and needs kube-state-metrics' standard metrics of pods.
      # A pod has the name of its ValkeyNode, which names the cluster. With max and group, a second kube-state-metrics adds nothing.
      - record: cluster_name:valkey_memory_gib_hours:1m
        expr: >-
          sum by (namespace, cluster_name) (
            max by (namespace, pod) (
              kube_pod_container_resource_limits{container="valkey", resource="memory"}
              and on (namespace, pod, uid) kube_pod_status_phase{phase="Running"} == 1)
            * on (namespace, pod) group_right ()
            group by (namespace, pod, cluster_name) (label_replace(valkey_node_created, "pod", "$1", "node_name", "(.+)"))
          ) / 2^30 / 60
      - record: namespace:valkey_memory_gib_hours:1m
        expr: sum by (namespace) (cluster_name:valkey_memory_gib_hours:1m)
