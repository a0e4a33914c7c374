kind: ValkeyCluster
rule: A lost Kubernetes node is found by the operator or by Kubernetes, after a silence that the replicas can confirm.
base: {configRef: production}
accepted:
  - spec: {failover: {silenceSeconds: 2}}
    stored: {failover: {onNodeLoss: Fast, silenceSeconds: 2}}
  - spec: {failover: {onNodeLoss: Fast, silenceSeconds: 30}}
  - spec: {failover: {busySeconds: 0}}
  - before: {}
    spec: {failover: {onNodeLoss: WaitForKubernetes}}
refused:
  - spec: {failover: {onNodeLoss: Slow}}
    field: spec.failover.onNodeLoss
    because: Unsupported value
  - spec: {failover: {silenceSeconds: 1}}
    field: spec.failover.silenceSeconds
    because: should be greater than or equal to 2
  - spec: {failover: {silenceSeconds: 31}}
    field: spec.failover.silenceSeconds
    because: should be less than or equal to 30
  - spec: {failover: {busySeconds: -1}}
    field: spec.failover.busySeconds
    because: should be greater than or equal to 0
