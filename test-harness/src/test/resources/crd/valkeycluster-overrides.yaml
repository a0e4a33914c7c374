kind: ValkeyCluster
rule: A cluster's own resources and directives are spelled as in a ValkeyConfig.
base: {configRef: production}
accepted:
  - spec: {resources: {cpu: 0.5, memory: 1Gi, cpuLimit: None}}
  - spec: {resources: {memory: 16777216, cpuLimit: SameAsRequest}}
  - spec: {valkey: {maxmemory-policy: allkeys-lru, hz: 20, activedefrag: true}}
refused:
  - spec: {valkey: {requirepass: secret}}
    field: ""
    because: valkey sets 'requirepass', but only the operator may set it
  - spec: {resources: {cpu: plenty}}
    field: ""
    because: allowed is a quantity from 1m to 4096
  - spec: {resources: {memory: 1GB}}
    field: spec.resources.memory
    because: memory is '1GB', allowed is a quantity of 16Mi or more, such as 512Mi or 4Gi
  - spec: {resources: {cpuLimit: "2"}}
    field: spec.resources.cpuLimit
    because: Unsupported value
