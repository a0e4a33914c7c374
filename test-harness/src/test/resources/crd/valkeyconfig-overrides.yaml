kind: ValkeyConfig
rule: overrides has quantities and the names of directives.
base: {imageRef: valkey-9-1}
accepted:
  - spec: {overrides: {}}
  - spec: {overrides: {maxCpu: 1.5, maxMemory: 8Gi, directives: [maxmemory-policy, "*"]}}
  - spec: {resources: {cpu: 1, cpuLimit: None}}
refused:
  - spec: {overrides: {maxMemory: 8GB}}
    field: spec.overrides.maxMemory
    because: maxMemory is '8GB', allowed is a quantity such as 8Gi
  - spec: {overrides: {directives: ["maxmemory*"]}}
    field: spec.overrides.directives[0]
    because: should match
  - spec: {resources: {cpuLimit: Unlimited}}
    field: spec.resources.cpuLimit
    because: Unsupported value
