kind: ValkeyConfig
rule: A ValkeyConfig can be limited to namespaces by a label selector, and can cap shards and replicas.
accepted:
  - spec: {namespaceSelector: {}, maxShards: 1, maxReplicasPerShard: 0}
  - spec:
      namespaceSelector:
        matchLabels: {team: shop}
        matchExpressions: [{key: tier, operator: In, values: [gold]}, {key: banned, operator: DoesNotExist}]
refused:
  - spec: {namespaceSelector: {matchExpressions: [{key: tier, operator: NotIn}]}}
    field: spec.namespaceSelector.matchExpressions[0]
    because: In and NotIn must have values, and Exists and DoesNotExist must have none
  - spec: {maxShards: 0}
    field: spec.maxShards
    because: should be greater than or equal to 1
