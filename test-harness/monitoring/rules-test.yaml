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
  - name: a certificate that is renewed late
    interval: 1m
    input_series:
      - series: 'valkey_cluster_condition{namespace="shop",cluster_name="cache",type="CertificateExpiringSoon"}'
        values: 1x20 0x5
    promql_expr_test:
      - expr: &ValkeyCertificateExpiring count(ALERTS{alertname="ValkeyCertificateExpiring",alertstate="firing"})
        eval_time: 14m
        exp_samples: []
      - expr: *ValkeyCertificateExpiring
        eval_time: 16m
        exp_samples: [{value: 1}]
      - expr: *ValkeyCertificateExpiring
        eval_time: 22m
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
