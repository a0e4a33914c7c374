kind: ValkeyCluster
rule: The user default has its password from spec.password or from acl, and never from both.
base: {configRef: production}
accepted:
  - spec: {password: {}}
    stored: {password: {}}
  - spec: {password: {secretRef: {name: shop, key: valkey-password}, gracePeriodSeconds: 0}}
  - spec: {password: {}, acl: [{username: metrics}]}
refused:
  - spec: {password: {}, acl: [{username: default}]}
    field: spec.password
    because: password is for the user default, but acl has that user, too; remove one of them
  - spec: {password: {secretRef: {key: password}}}
    field: spec.password.secretRef.name
    because: Required value
  - spec: {password: {gracePeriodSeconds: -1}}
    field: spec.password.gracePeriodSeconds
    because: should be greater than or equal to 0
