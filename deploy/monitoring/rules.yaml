# Prometheus rules for the metrics of kube-state-metrics.yaml. The groups also fit into the spec of a PrometheusRule.
groups:
  - name: valkey
    rules:
      # This also finds a cluster without any status, and one that goes from one bad state to the next.
      - alert: ValkeyClusterNotActive
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_created)
          unless on (namespace, cluster_name) valkey_cluster_state{state="Active"} == 1
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cluster_name }} is not Active; status.message says why"
      - alert: ValkeyDataLost
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_condition{type="DataLost"}) == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.cluster_name }} has lost data; the condition DataLost says which"
      # cert-manager renews 30 days before the end, too, and gets time for it.
      - alert: ValkeyCertificateExpiring
        expr: >-
          max by (namespace, cluster_name) (valkey_cluster_condition{type="CertificateExpiringSoon"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.namespace }}/{{ $labels.cluster_name }} expires within 30 days"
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
          time() - max(valkey_node_sampled) > 90
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The Valkey operator samples no node any more"
