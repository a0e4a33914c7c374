kind: ValkeyCluster
rule: A cluster's own resources and directives are spelled as in a ValkeyConfig.
base: {configRef: production}
accepted:
  - spec: {resources: {cpu: 0.5, memory: 1Gi, cpuLimit: None}}
  - spec: {resources: {memory: 16777216, cpuLimit: SameAsRequest}}
  - spec: {valkey: {maxmemory-policy: allkeys-lru, hz: 20, activedefrag: true}}
refused:
  - spec: {resources: {memory: 1GB}}
    field: spec.resources.memory
    because: allowed is a quantity of 16Mi or more
  - spec: {resources: {cpuLimit: "2"}}
    field: spec.resources.cpuLimit
    because: Unsupported value
