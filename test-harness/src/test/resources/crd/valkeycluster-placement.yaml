kind: ValkeyCluster
rule: Placement is told in Kubernetes' own words.
base: {configRef: production}
accepted:
  - spec: {placement: {zones: [a, b], zoneSpread: required, nodeSelector: {disk: fast}, tolerations: [{operator: Exists}, {key: k, value: v, effect: NoExecute, tolerationSeconds: 0}]}}
  - spec: {placement: {zoneSpread: bestEffort}}
refused:
  - spec: {placement: {zoneSpread: evenly}}
    field: spec.placement.zoneSpread
    because: 'supported values: "bestEffort", "required"'
  - spec: {placement: {zones: [""]}}
    field: spec.placement.zones[0]
    because: should be at least 1 chars long
  - spec: {placement: {tolerations: [{operator: Perhaps}]}}
    field: spec.placement.tolerations[0].operator
    because: 'supported values: "Equal", "Exists"'
  - spec: {placement: {tolerations: [{effect: Never}]}}
    field: spec.placement.tolerations[0].effect
    because: 'supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"'
  - spec: {placement: {zones: ["a, b"]}}
    field: spec.placement.zones[0]
    because: it may have only letters and digits, with '-', '_' or '.' between them, such as eu-west-1a
  - spec: {placement: {nodeSelector: {pool: "a b"}}}
    field: spec.placement.nodeSelector[pool]
    because: it may have only letters and digits, with '-', '_' or '.' between them, such as cache
  - spec: {placement: {nodeSelector: {"pool=a": ""}}}
    field: spec.placement.nodeSelector
    because: a key may have up to 63 letters, digits, '-', '_' and '.' after an optional DNS name and '/', such as example.com/pool
  - spec: {placement: {tolerations: [{key: "a=b:NoSchedule"}]}}
    field: spec.placement.tolerations[0].key
    because: a key may have up to 63 letters, digits, '-', '_' and '.' after an optional DNS name and '/', such as example.com/pool
  - spec: {placement: {tolerations: [{value: v}]}}
    field: spec.placement.tolerations[0]
    because: without a key, operator must be Exists
  - spec: {placement: {tolerations: [{operator: Exists, value: v}]}}
    field: spec.placement.tolerations[0]
    because: with the operator Exists, value must be left out
  - spec: {placement: {tolerations: [{key: k, tolerationSeconds: 5}]}}
    field: spec.placement.tolerations[0]
    because: with tolerationSeconds, effect must be NoExecute
