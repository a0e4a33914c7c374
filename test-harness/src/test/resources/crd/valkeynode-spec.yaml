kind: ValkeyNode
rule: A node stays with its cluster.
base: {clusterName: orders, shard: 0, ordinal: 0}
accepted:
  - spec: {replaces: orders-0a1b2}
  - before: {}
    spec: {shard: 2}
refused:
  - before: {}
    spec: {clusterName: other}
    field: spec.clusterName
    because: clusterName is 'other', but it cannot be changed from 'orders'
  - spec: {shard: -1}
    field: spec.shard
    because: should be greater than or equal to 0
  - spec: {clusterName: null}
    field: spec.clusterName
    because: Required value
