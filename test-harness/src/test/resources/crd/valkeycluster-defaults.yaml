kind: ValkeyCluster
rule: What is left out gets its default.
base: {configRef: production}
accepted:
  - spec: {}
    stored: {configRef: production, shards: 1, replicasPerShard: 1, paused: false}
  - spec: {autoscaling: {minShards: 1, maxShards: 3, targetCpuPercent: 60, scaleIn: {}}}
    stored: {autoscaling: {scaleIn: {disabled: false}}}
