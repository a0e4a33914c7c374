kind: ValkeyCluster
rule: There are 1 to 500 shards, and up to 500 pods.
base: {configRef: production}
accepted:
  - spec: {shards: 250}
  - spec: {shards: 500, replicasPerShard: 0}
  - spec: {shards: 1, replicasPerShard: 499}
  - spec: {shards: 166, replicasPerShard: 2}
refused:
  - spec: {shards: 0}
    field: spec.shards
    because: should be greater than or equal to 1
  - spec: {shards: 501}
    field: spec.shards
    because: should be less than or equal to 500
  - spec: {shards: three}
    field: spec.shards
    because: must be of type integer
  - spec: {replicasPerShard: -1}
    field: spec.replicasPerShard
    because: should be greater than or equal to 0
  - spec: {shards: 167, replicasPerShard: 2}
    field: spec
    because: shards 167 and replicasPerShard 2 make 501 pods, but a cluster may have at most 500
