kind: ValkeyCluster
rule: configRef names a ValkeyConfig, and can be changed or left out.
base: {configRef: production}
accepted:
  - spec: {configRef: null}
  - before: {}
    spec: {configRef: staging}
refused:
  - spec: {configRef: ""}
    field: spec.configRef
    because: should be at least 1 chars long
