kind: ValkeyCluster
rule: Pods may have any user and group but root, and may do without a PodDisruptionBudget.
base: {configRef: production}
accepted:
  - spec: {securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001}}
  - spec: {disruptionBudget: None}
  - spec: {disruptionBudget: Managed}
refused:
  - spec: {securityContext: {runAsUser: 0}}
    field: spec.securityContext.runAsUser
    because: should be greater than or equal to 1
  - spec: {securityContext: {runAsGroup: 0}}
    field: spec.securityContext.runAsGroup
    because: should be greater than or equal to 1
  - spec: {securityContext: {fsGroup: 0}}
    field: spec.securityContext.fsGroup
    because: should be greater than or equal to 1
  - spec: {disruptionBudget: Never}
    field: spec.disruptionBudget
    because: Unsupported value
