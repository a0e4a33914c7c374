# For promtool: each alert is quiet at first, fires, and ends with its cause.
rule_files: [../../deploy/monitoring/rules.yaml]
tests:
  - name: no status, then not Active
    interval: 1m
    input_series:
      - series: 'valkey_cluster_created{namespace="shop",cluster_name="cache"}'
        values: 1x40
      - series: 'valkey_cluster_state{namespace="shop",cluster_name="cache",state="Active"}'
        values: _x10 0x10 1x20
    promql_expr_test:
      - expr: &ValkeyClusterNotActive count(ALERTS{alertname="ValkeyClusterNotActive",alertstate="firing"})
        eval_time: 14m
        exp_samples: []
      - expr: *ValkeyClusterNotActive
        eval_time: 16m
        exp_samples: [{value: 1}]
      - expr: *ValkeyClusterNotActive
        eval_time: 23m
        exp_samples: []
  - name: an outage, but neither a failover nor a new cluster
    interval: 30s
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="Available"}'
        values: 1 0 1x3 0x5 1x3
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="new",type="Available"}'
        values: 0x14
      - series: 'valkey_cluster_state{namespace="shop",cluster_name="new",state="Creating"}'
        values: 1x14
    promql_expr_test:
      - expr: &ValkeyClusterUnavailable count(ALERTS{alertname="ValkeyClusterUnavailable",alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: *ValkeyClusterUnavailable
        eval_time: 5m
        exp_samples: [{value: 1}]
      - expr: *ValkeyClusterUnavailable
        eval_time: 7m
        exp_samples: []
  - name: a queue that fills up, but no cache
    interval: 1m
    input_series:
      - series: 'valkey_node_memory_percent{namespace="shop",cluster_name="queue",shard="0",node_name="a"}'
        values: 50 50 96x6 60x5
      - series: 'valkey_node_evicts{namespace="shop",cluster_name="queue",shard="0",node_name="a"}'
        values: 0x20
      - series: 'valkey_node_sampled{namespace="shop",cluster_name="queue",shard="0",node_name="a"}'
        values: 0+60x20
      - series: 'valkey_node_memory_percent{namespace="shop",cluster_name="cache",shard="0",node_name="a"}'
        values: 100x20
      - series: 'valkey_node_evicts{namespace="shop",cluster_name="cache",shard="0",node_name="a"}'
        values: 1x20
      - series: 'valkey_node_sampled{namespace="shop",cluster_name="cache",shard="0",node_name="a"}'
        values: 0+60x20
      - series: 'valkey_node_memory_percent{namespace="shop",cluster_name="volatile",shard="0",node_name="a"}'
        values: 100x20
      - series: 'valkey_node_evicts{namespace="shop",cluster_name="volatile",shard="0",node_name="a"}'
        values: 0x20
      - series: 'valkey_node_evicted_keys{namespace="shop",cluster_name="volatile",shard="0",node_name="a"}'
        values: 5 0x19
      - series: 'valkey_node_sampled{namespace="shop",cluster_name="volatile",shard="0",node_name="a"}'
        values: 0+60x20
    promql_expr_test:
      - expr: &ValkeyMemoryNearlyFull count(ALERTS{alertname="ValkeyMemoryNearlyFull",alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: *ValkeyMemoryNearlyFull
        eval_time: 6m
        exp_samples: [{value: 1}]
      - expr: *ValkeyMemoryNearlyFull
        eval_time: 11m
        exp_samples: []
  - name: refused writes, but not for a moment
    interval: 1m
    input_series:
      - series: 'valkey_node_refused_writes{namespace="shop",cluster_name="queue",shard="0",node_name="a"}'
        values: 7 0 0 0 9x4 0x5
      - series: 'valkey_node_sampled{namespace="shop",cluster_name="queue",shard="0",node_name="a"}'
        values: 0+60x20
    promql_expr_test:
      - expr: &ValkeyWritesRefused count(ALERTS{alertname="ValkeyWritesRefused",alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: *ValkeyWritesRefused
        eval_time: 7m
        exp_samples: [{value: 1}]
      - expr: *ValkeyWritesRefused
        eval_time: 11m
        exp_samples: []
  - name: connections that run out
    interval: 1m
    input_series:
      - series: 'valkey_node_connections_percent{namespace="shop",cluster_name="pool",shard="0",node_name="a"}'
        values: 10 10 85x5 10x5
      - series: 'valkey_node_sampled{namespace="shop",cluster_name="pool",shard="0",node_name="a"}'
        values: 0+60x20
      - series: 'valkey_node_refused_connections{namespace="shop",cluster_name="full",shard="0",node_name="a"}'
        values: 0 0 3x5 0x5
      - series: 'valkey_node_sampled{namespace="shop",cluster_name="full",shard="0",node_name="a"}'
        values: 0+60x20
    promql_expr_test:
      - expr: &ValkeyConnectionsRunningOut count(ALERTS{alertname="ValkeyConnectionsRunningOut",alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: *ValkeyConnectionsRunningOut
        eval_time: 6m
        exp_samples: [{value: 2}]
      - expr: *ValkeyConnectionsRunningOut
        eval_time: 11m
        exp_samples: []
  - name: a pause that is forgotten
    interval: 1m
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="Paused"}'
        values: 1x70 stale
    promql_expr_test:
      - expr: &ValkeyClusterPaused count(ALERTS{alertname="ValkeyClusterPaused",alertstate="firing"})
        eval_time: 59m
        exp_samples: []
      - expr: *ValkeyClusterPaused
        eval_time: 65m
        exp_samples: [{value: 1}]
      - expr: *ValkeyClusterPaused
        eval_time: 75m
        exp_samples: []
  - name: a cluster that hibernates with its last samples, and misses a backup
    interval: 1m
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="dev",type="Hibernating"}'
        values: 1x200
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="dev",type="Available"}'
        values: 0x200
      - series: 'valkey_cluster_created{namespace="shop",cluster_name="dev"}'
        values: 0x200
      - series: 'valkey_cluster_state{namespace="shop",cluster_name="dev",state="Active"}'
        values: 1x200
      - series: 'valkey_cluster_backup_next{namespace="shop",cluster_name="dev"}'
        values: 60x200
      - series: 'valkey_node_sampled{namespace="shop",cluster_name="dev",shard="0",node_name="a"}'
        values: 0x200
      - series: 'valkey_node_memory_percent{namespace="shop",cluster_name="dev",shard="0",node_name="a"}'
        values: 99x200
      - series: 'valkey_node_evicts{namespace="shop",cluster_name="dev",shard="0",node_name="a"}'
        values: 0x200
      - series: 'kube_deployment_status_replicas_available{deployment="valkey-operator"}'
        values: 1x200
    promql_expr_test:
      - expr: count(ALERTS)
        eval_time: 1m
        exp_samples: []
      - expr: count(ALERTS)
        eval_time: 190m
        exp_samples: []
  - name: a wake-up that takes minutes, and one that does not end
    interval: 1m
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="dev",type="Hibernating"}'
        values: 1x10 stale
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="dev",type="Available"}'
        values: 0x30
      - series: 'kube_deployment_status_replicas_available{deployment="valkey-operator"}'
        values: 1x30
    promql_expr_test:
      - expr: count(ALERTS)
        eval_time: 14m
        exp_samples: []
      - expr: count(ALERTS{alertname="ValkeyClusterUnavailable",alertstate="firing"})
        eval_time: 18m
        exp_samples: [{value: 1}]
  - name: a drop of keys until the user has answered
    interval: 1m
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="KeysDropped"}'
        values: 1x5 stale
    promql_expr_test:
      - expr: &ValkeyKeysDropped count(ALERTS{alertname="ValkeyKeysDropped",alertstate="firing"})
        eval_time: 1m
        exp_samples: [{value: 1}]
      - expr: *ValkeyKeysDropped
        eval_time: 9m
        exp_samples: []
  - name: a loss until it is acknowledged
    interval: 1m
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="DataLost"}'
        values: _x2 1x5 stale
    promql_expr_test:
      - expr: &ValkeyDataLost count(ALERTS{alertname="ValkeyDataLost",alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: *ValkeyDataLost
        eval_time: 3m
        exp_samples: [{value: 1}]
      - expr: *ValkeyDataLost
        eval_time: 9m
        exp_samples: []
  - name: a volume at risk until it has grown
    interval: 1m
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="VolumeAtRisk"}'
        values: 1x5 stale
    promql_expr_test:
      - expr: &ValkeyVolumeAtRisk count(ALERTS{alertname="ValkeyVolumeAtRisk",alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: *ValkeyVolumeAtRisk
        eval_time: 3m
        exp_samples: [{value: 1}]
      - expr: *ValkeyVolumeAtRisk
        eval_time: 7m
        exp_samples: []
  - name: a volume that fills up, beside a full one of somebody else
    interval: 1m
    input_series:
      - series: 'valkey_cluster_created{namespace="shop",cluster_name="my-cache"}'
        values: 1x20
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim="my-cache-3f9a1-00b7c"}'
        values: 100x20
      - series: 'kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim="my-cache-3f9a1-00b7c"}'
        values: 50x2 10x8 50x8
      - series: 'kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim="other-3f9a1-00b7c"}'
        values: 100x20
      - series: 'kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim="other-3f9a1-00b7c"}'
        values: 0x20
    promql_expr_test:
      - expr: &ValkeyVolumeFillingUp count(ALERTS{alertname="ValkeyVolumeFillingUp",alertstate="firing"})
        eval_time: 7m
        exp_samples: []
      - expr: *ValkeyVolumeFillingUp
        eval_time: 9m
        exp_samples: [{value: 1}]
      - expr: *ValkeyVolumeFillingUp
        eval_time: 13m
        exp_samples: []
  - name: a certificate of which only the condition is reported
    interval: 1m
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="CertificateExpiringSoon"}'
        values: 1x20 0x5
    promql_expr_test:
      - expr: &ValkeyCertificateExpiring count(ALERTS{alertname="ValkeyCertificateExpiring",alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: *ValkeyCertificateExpiring
        eval_time: 16m
        exp_samples: [{value: 1}]
      - expr: *ValkeyCertificateExpiring
        eval_time: 22m
        exp_samples: []
  # In the next four, the margin is reached after an hour, and the renewal comes 20 minutes later.
  - name: a certificate of four hours, with one hour left
    interval: 1m
    input_series:
      - series: 'valkey_cluster_certificate_not_before{namespace="shop",cluster_name="cache"}'
        values: -7200+0x79 4800x10
      - series: 'valkey_cluster_certificate_not_after{namespace="shop",cluster_name="cache"}'
        values: 7200x79 19200x10
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="CertificateExpiringSoon"}'
        values: 1x90
    promql_expr_test:
      - expr: *ValkeyCertificateExpiring
        eval_time: 64m
        exp_samples: []
      - expr: *ValkeyCertificateExpiring
        eval_time: 67m
        exp_samples: [{value: 1}]
      - expr: *ValkeyCertificateExpiring
        eval_time: 82m
        exp_samples: []
  - name: a certificate of a day, with 6 hours left
    interval: 1m
    input_series:
      - series: 'valkey_cluster_certificate_not_before{namespace="shop",cluster_name="cache"}'
        values: -61200+0x79 4800x10
      - series: 'valkey_cluster_certificate_not_after{namespace="shop",cluster_name="cache"}'
        values: 25200x79 91200x10
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="CertificateExpiringSoon"}'
        values: 1x90
    promql_expr_test:
      - expr: *ValkeyCertificateExpiring
        eval_time: 64m
        exp_samples: []
      - expr: *ValkeyCertificateExpiring
        eval_time: 67m
        exp_samples: [{value: 1}]
      - expr: *ValkeyCertificateExpiring
        eval_time: 82m
        exp_samples: []
  - name: a certificate of 90 days, with 22.5 days left
    interval: 1m
    input_series:
      - series: 'valkey_cluster_certificate_not_before{namespace="shop",cluster_name="cache"}'
        values: -5828400+0x79 4800x10
      - series: 'valkey_cluster_certificate_not_after{namespace="shop",cluster_name="cache"}'
        values: 1947600x79 7780800x10
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="CertificateExpiringSoon"}'
        values: 1x79 0x10
    promql_expr_test:
      - expr: *ValkeyCertificateExpiring
        eval_time: 64m
        exp_samples: []
      - expr: *ValkeyCertificateExpiring
        eval_time: 67m
        exp_samples: [{value: 1}]
      - expr: *ValkeyCertificateExpiring
        eval_time: 82m
        exp_samples: []
  - name: a certificate of a year, with 30 days left
    interval: 1m
    input_series:
      - series: 'valkey_cluster_certificate_not_before{namespace="shop",cluster_name="cache"}'
        values: -28940400+0x79 4800x10
      - series: 'valkey_cluster_certificate_not_after{namespace="shop",cluster_name="cache"}'
        values: 2595600x79 31540800x10
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="CertificateExpiringSoon"}'
        values: 0x59 1x19 0x10
    promql_expr_test:
      - expr: *ValkeyCertificateExpiring
        eval_time: 64m
        exp_samples: []
      - expr: *ValkeyCertificateExpiring
        eval_time: 67m
        exp_samples: [{value: 1}]
      - expr: *ValkeyCertificateExpiring
        eval_time: 82m
        exp_samples: []
  - name: a roll of three seats, then two deaths on one
    interval: 1m
    input_series:
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",shard="0",ordinal="0",node_name="a",replaces="x"}'
        values: 0x4 stale
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",shard="0",ordinal="1",node_name="b",replaces="x"}'
        values: 0x50
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",shard="0",ordinal="2",node_name="c",replaces="x"}'
        values: 0x50
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",shard="0",ordinal="0",node_name="d",replaces="x"}'
        values: _x5 300x4 stale
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",shard="0",ordinal="0",node_name="e",replaces="x"}'
        values: _x10 600x40
    promql_expr_test:
      - expr: &ValkeyPodChurn count(ALERTS{alertname="ValkeyPodChurn",alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: *ValkeyPodChurn
        eval_time: 11m
        exp_samples: [{value: 1}]
      - expr: *ValkeyPodChurn
        eval_time: 31m
        exp_samples: []
  - name: no pod, then no Deployment
    interval: 1m
    input_series:
      - series: 'kube_deployment_status_replicas_available{deployment="valkey-operator"}'
        values: 1 0x2 stale _x5 1x5
    promql_expr_test:
      - expr: &ValkeyOperatorDown count(ALERTS{alertname="ValkeyOperatorDown",alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: *ValkeyOperatorDown
        eval_time: 8m
        exp_samples: [{value: 1}]
      - expr: *ValkeyOperatorDown
        eval_time: 12m
        exp_samples: []
  - name: one silent node, then all
    interval: 1m
    input_series:
      - series: 'valkey_node_sampled{namespace="shop",cluster_name="cache",node_name="a"}'
        values: 0x30
      - series: 'valkey_node_sampled{namespace="shop",cluster_name="cache",node_name="b"}'
        values: 0+60x10 600x9 1260+60x9
    promql_expr_test:
      - expr: &ValkeyOperatorSilent count(ALERTS{alertname="ValkeyOperatorSilent",alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: *ValkeyOperatorSilent
        eval_time: 19m
        exp_samples: [{value: 1}]
      - expr: *ValkeyOperatorSilent
        eval_time: 22m
        exp_samples: []
  - name: an import that copies, follows, and then follows no more
    interval: 1m
    input_series:
      - series: 'valkey_cluster_created{namespace="shop",cluster_name="cache"}'
        values: 1x100
      - series: 'valkey_cluster_state{namespace="shop",cluster_name="cache",state="Creating"}'
        values: 1x100
      - series: 'valkey_cluster_import_copied_keys{namespace="shop",cluster_name="cache"}'
        values: 0+1000x30 30000x69
      - series: 'valkey_cluster_import_state{namespace="shop",cluster_name="cache",state="Following"}'
        values: 0x30 1x39 0x30
    promql_expr_test:
      - expr: *ValkeyClusterNotActive
        eval_time: 29m
        exp_samples: []
      - expr: *ValkeyClusterNotActive
        eval_time: 70m
        exp_samples: []
      - expr: *ValkeyClusterNotActive
        eval_time: 88m
        exp_samples: [{value: 1}]
  - name: an import that follows into an Invalid cluster
    interval: 1m
    input_series:
      - series: 'valkey_cluster_created{namespace="shop",cluster_name="cache"}'
        values: 1x20
      - series: 'valkey_cluster_state{namespace="shop",cluster_name="cache",state="Creating"}'
        values: 0x20
      - series: 'valkey_cluster_import_state{namespace="shop",cluster_name="cache",state="Following"}'
        values: 1x20
    promql_expr_test:
      - expr: *ValkeyClusterNotActive
        eval_time: 16m
        exp_samples: [{value: 1}]
  - name: a long restore that stalls
    interval: 1m
    input_series:
      - series: 'valkey_cluster_created{namespace="shop",cluster_name="cache"}'
        values: 1x60
      - series: 'valkey_cluster_state{namespace="shop",cluster_name="cache",state="Creating"}'
        values: 1x60
      - series: 'valkey_cluster_restore_copied_bytes{namespace="shop",cluster_name="cache"}'
        values: 0+1000x30 30000x30
    promql_expr_test:
      - expr: *ValkeyClusterNotActive
        eval_time: 30m
        exp_samples: []
      - expr: *ValkeyClusterNotActive
        eval_time: 52m
        exp_samples: [{value: 1}]
  - name: a failed backup, then a good one
    interval: 1m
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="BackupFailing"}'
        values: 1x10 stale
    promql_expr_test:
      - expr: &ValkeyBackupFailing count(ALERTS{alertname="ValkeyBackupFailing",alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: *ValkeyBackupFailing
        eval_time: 6m
        exp_samples: [{value: 1}]
      - expr: *ValkeyBackupFailing
        eval_time: 12m
        exp_samples: []
  - name: a backup that nobody starts, until the operator is back
    interval: 1m
    input_series:
      - series: 'valkey_cluster_backup_next{namespace="shop",cluster_name="cache"}'
        values: 600x80 87000x5
    promql_expr_test:
      - expr: &ValkeyBackupOverdue count(ALERTS{alertname="ValkeyBackupOverdue",alertstate="firing"})
        eval_time: 70m
        exp_samples: []
      - expr: *ValkeyBackupOverdue
        eval_time: 77m
        exp_samples: [{value: 1}]
      - expr: *ValkeyBackupOverdue
        eval_time: 82m
        exp_samples: []
  - name: a schedule of a cluster that is being created
    interval: 1m
    input_series:
      - series: 'valkey_cluster_backup_next{namespace="shop",cluster_name="cache"}'
        values: 600x80
      - series: 'valkey_cluster_state{namespace="shop",cluster_name="cache",state="Creating"}'
        values: 1x80
    promql_expr_test:
      - expr: *ValkeyBackupOverdue
        eval_time: 77m
        exp_samples: []
  - name: a gap in a journal
    interval: 1m
    input_series:
      - series: 'valkey_cluster_journal_gap_end{namespace="shop",cluster_name="cache",from="00:01",until="00:02"}'
        values: _ _ 120x80
    promql_expr_test:
      - expr: &ValkeyJournalGap count(ALERTS{alertname="ValkeyJournalGap",alertstate="firing",from="00:01",until="00:02"})
        eval_time: 3m
        exp_samples: [{value: 1}]
      - expr: *ValkeyJournalGap
        eval_time: 63m
        exp_samples: []
  - name: a standby that follows for half an hour, loses its source, and is promoted
    interval: 1m
    input_series:
      - series: 'valkey_cluster_created{namespace="shop",cluster_name="cache"}'
        values: 0x45
      - series: 'valkey_cluster_state{namespace="shop",cluster_name="cache",state="Creating"}'
        values: 1x45
      - series: 'valkey_cluster_restore_state{namespace="shop",cluster_name="cache",state="Following"}'
        values: 1x45
      - series: 'valkey_cluster_standby{namespace="shop",cluster_name="cache"}'
        values: 1x40 0x5
      - series: 'valkey_cluster_restore_reached{namespace="shop",cluster_name="cache"}'
        values: 0+60x30 1800x15
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing",cluster_name="cache"})
        eval_time: 31m
        exp_samples: []
      - expr: &ValkeyStandbyBehind count(ALERTS{alertname="ValkeyStandbyBehind",alertstate="firing"})
        eval_time: 36m
        exp_samples: [{value: 1}]
      - expr: *ValkeyStandbyBehind
        eval_time: 42m
        exp_samples: []
  - name: a refused restore that is corrected
    interval: 1m
    input_series:
      - series: 'valkey_cluster_restore_state{namespace="shop",cluster_name="cache",state="Failed"}'
        values: 1x10 0x5
    promql_expr_test:
      - expr: &ValkeyRestoreFailed count(ALERTS{alertname="ValkeyRestoreFailed",alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: *ValkeyRestoreFailed
        eval_time: 6m
        exp_samples: [{value: 1}]
      - expr: *ValkeyRestoreFailed
        eval_time: 12m
        exp_samples: []
  - name: a restore whose fourth attempt works
    interval: 1m
    input_series:
      - series: 'valkey_cluster_restore_failures{namespace="shop",cluster_name="cache"}'
        values: 0x4 1x4 2x4 3x20
      - series: 'valkey_cluster_restore_state{namespace="shop",cluster_name="cache",state="Completed"}'
        values: 0x24 1x10
    promql_expr_test:
      - expr: *ValkeyRestoreFailed
        eval_time: 14m
        exp_samples: []
      - expr: *ValkeyRestoreFailed
        eval_time: 21m
        exp_samples: [{value: 1}]
      - expr: *ValkeyRestoreFailed
        eval_time: 26m
        exp_samples: []
  - name: a lost shard that waits for a decision
    interval: 1m
    input_series:
      - series: 'valkey_cluster_restore_state{namespace="shop",cluster_name="cache",state="Pending"}'
        values: 1x15 0x5
    promql_expr_test:
      - expr: &ValkeyRestoreWaiting count(ALERTS{alertname="ValkeyRestoreWaiting",alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: *ValkeyRestoreWaiting
        eval_time: 11m
        exp_samples: [{value: 1}]
      - expr: *ValkeyRestoreWaiting
        eval_time: 17m
        exp_samples: []
  - name: a refused import that is corrected
    interval: 1m
    input_series:
      - series: 'valkey_cluster_import_state{namespace="shop",cluster_name="cache",state="Failed"}'
        values: 1x10 0x5
    promql_expr_test:
      - expr: &ValkeyImportFailed count(ALERTS{alertname="ValkeyImportFailed",alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: *ValkeyImportFailed
        eval_time: 6m
        exp_samples: [{value: 1}]
      - expr: *ValkeyImportFailed
        eval_time: 12m
        exp_samples: []
  - name: an import that follows after three failures
    interval: 1m
    input_series:
      - series: 'valkey_cluster_import_failures{namespace="shop",cluster_name="cache"}'
        values: 3x20
      - series: 'valkey_cluster_import_state{namespace="shop",cluster_name="cache",state="Following"}'
        values: 0x10 1x10
    promql_expr_test:
      - expr: *ValkeyImportFailed
        eval_time: 6m
        exp_samples: [{value: 1}]
      - expr: *ValkeyImportFailed
        eval_time: 12m
        exp_samples: []
  # The GiB-hours are rounded, because promtool compares exactly. 1073741824 bytes are 1 GiB, and x59 gives the 60 samples of an hour.
  - name: GiB-hours count only the memory limits of the servers
    interval: 1m
    input_series:
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="cache-0000a",container="valkey",resource="memory"}'
        values: 1073741824x59
      - series: 'kube_pod_status_phase{namespace="shop",pod="cache-0000a",phase="Running"}'
        values: 1x59
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",node_name="cache-0000a"}'
        values: 1800000000x59
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="cache-0000b",container="valkey",resource="memory"}'
        values: 1073741824x59
      - series: 'kube_pod_status_phase{namespace="shop",pod="cache-0000b",phase="Running"}'
        values: 1x59
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",node_name="cache-0000b"}'
        values: 1800000000x59
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="queue-0000a",container="valkey",resource="memory"}'
        values: 4294967296x59
      - series: 'kube_pod_status_phase{namespace="shop",pod="queue-0000a",phase="Running"}'
        values: 1x59
      - series: 'valkey_node_created{namespace="shop",cluster_name="queue",node_name="queue-0000a"}'
        values: 1800000000x59
      - series: 'kube_pod_container_resource_limits{namespace="blog",pod="cache-0000a",container="valkey",resource="memory"}'
        values: 8589934592x59
      - series: 'kube_pod_status_phase{namespace="blog",pod="cache-0000a",phase="Running"}'
        values: 1x59
      - series: 'valkey_node_created{namespace="blog",cluster_name="cache",node_name="cache-0000a"}'
        values: 1800000000x59
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="cache-0000a",container="valkey",resource="cpu"}'
        values: 2x59
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="cache-0000a",container="exporter",resource="memory"}'
        values: 17179869184x59
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="foreign-0",container="valkey",resource="memory"}'
        values: 17179869184x59
      - series: 'kube_pod_status_phase{namespace="shop",pod="foreign-0",phase="Running"}'
        values: 1x59
    promql_expr_test:
      - expr: &clusters round(sum_over_time(cluster_name:valkey_memory_gib_hours:1m[30d]) * 1000) / 1000
        eval_time: 59m
        exp_samples:
          - {labels: '{namespace="shop",cluster_name="cache"}', value: 2}
          - {labels: '{namespace="shop",cluster_name="queue"}', value: 4}
          - {labels: '{namespace="blog",cluster_name="cache"}', value: 8}
      - expr: &namespaces round(sum_over_time(namespace:valkey_memory_gib_hours:1m[30d]) * 1000) / 1000
        eval_time: 59m
        exp_samples:
          - {labels: '{namespace="shop"}', value: 6}
          - {labels: '{namespace="blog"}', value: 8}
  - name: GiB-hours count once while a second kube-state-metrics takes over
    interval: 1m
    input_series:
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="cache-0000a",container="valkey",resource="memory",instance="one",uid="1"}'
        values: 1073741824x39 stale
      - series: 'kube_pod_status_phase{namespace="shop",pod="cache-0000a",phase="Running",instance="one",uid="1"}'
        values: 1x39 stale
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",node_name="cache-0000a",instance="one",uid="1"}'
        values: 1800000000x39 stale
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="cache-0000a",container="valkey",resource="memory",instance="two",uid="1"}'
        values: _x20 1073741824x39
      - series: 'kube_pod_status_phase{namespace="shop",pod="cache-0000a",phase="Running",instance="two",uid="1"}'
        values: _x20 1x39
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",node_name="cache-0000a",instance="two",uid="1"}'
        values: _x20 1800000000x39
    promql_expr_test:
      - expr: *clusters
        eval_time: 59m
        exp_samples:
          - {labels: '{namespace="shop",cluster_name="cache"}', value: 1}
  # The first pod runs for 30 minutes with 1 GiB, and fails. The second is pending, and then runs for 15 minutes with 1 GiB and for 15 with 2.
  - name: GiB-hours follow pods that end, begin and are resized
    interval: 1m
    input_series:
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="cache-0000a",container="valkey",resource="memory"}'
        values: 1073741824x39 stale
      - series: 'kube_pod_status_phase{namespace="shop",pod="cache-0000a",phase="Running"}'
        values: 1x29 0x9 stale
      - series: 'kube_pod_status_phase{namespace="shop",pod="cache-0000a",phase="Failed"}'
        values: 0x29 1x9 stale
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",node_name="cache-0000a"}'
        values: 1800000000x39 stale
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="cache-0000b",container="valkey",resource="memory"}'
        values: _x20 1073741824x24 2147483648x14
      - series: 'kube_pod_status_phase{namespace="shop",pod="cache-0000b",phase="Running"}'
        values: _x20 0x9 1x29
      - series: 'kube_pod_status_phase{namespace="shop",pod="cache-0000b",phase="Pending"}'
        values: _x20 1x9 0x29
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",node_name="cache-0000b"}'
        values: _x20 1800001200x39
    promql_expr_test:
      - expr: *clusters
        eval_time: 59m
        exp_samples:
          - {labels: '{namespace="shop",cluster_name="cache"}', value: 1.25}
  - name: the GiB-hours of a deleted cluster stay, and grow no more
    interval: 1m
    input_series:
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="cache-0000a",container="valkey",resource="memory"}'
        values: 1073741824x29 stale
      - series: 'kube_pod_status_phase{namespace="shop",pod="cache-0000a",phase="Running"}'
        values: 1x29 stale
      - series: 'valkey_node_created{namespace="shop",cluster_name="cache",node_name="cache-0000a"}'
        values: 1800000000x29 stale
      - series: 'kube_pod_container_resource_limits{namespace="shop",pod="queue-0000a",container="valkey",resource="memory"}'
        values: 1073741824x59
      - series: 'kube_pod_status_phase{namespace="shop",pod="queue-0000a",phase="Running"}'
        values: 1x59
      - series: 'valkey_node_created{namespace="shop",cluster_name="queue",node_name="queue-0000a"}'
        values: 1800000000x59
    promql_expr_test:
      - expr: *clusters
        eval_time: 59m
        exp_samples:
          - {labels: '{namespace="shop",cluster_name="cache"}', value: 0.5}
          - {labels: '{namespace="shop",cluster_name="queue"}', value: 1}
      - expr: *namespaces
        eval_time: 59m
        exp_samples:
          - {labels: '{namespace="shop"}', value: 1.5}
