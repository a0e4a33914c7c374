kind: ValkeyCluster
rule: The user default has its password from spec.password or from acl, and never from both.
base: {configRef: production}
accepted:
  - spec: {password: {}}
    stored: {password: {}}
  - spec: {password: {secretRef: {name: shop, key: valkey-password}, gracePeriodSeconds: 0}}
  - spec: {password: {}, acl: [{username: metrics}]}
  - spec: {password: {secret: {name: shop.cache, labels: {team: shop}, annotations: {example.com/owner: "a, b"}}}}
  - spec: {password: {secret: {name: ""}}}
refused:
  - spec: {password: {secret: {name: Shop}}}
    field: spec.password.secret.name
    because: should match
  - spec: {password: {secret: {labels: {app.kubernetes.io/instance: shop}}}}
    field: spec.password.secret.labels
    because: labels has 'app.kubernetes.io/instance', which is reserved for the operator
  - spec: {password: {secret: {labels: {"a,b": c}}}}
    field: spec.password.secret.labels
    because: labels has 'a,b', allowed is a name such as team or example.com/team
  - spec: {password: {secret: {annotations: {valkey.gomomento.com/keep: "true"}}}}
    field: spec.password.secret.annotations
    because: annotations has 'valkey.gomomento.com/keep', which is reserved for the operator
  - spec: {password: {secret: {annotations: {"a b": c}}}}
    field: spec.password.secret.annotations
    because: annotations has 'a b', allowed is a name such as team or example.com/team
  - spec: {password: {}, acl: [{username: default}]}
    field: spec.password
    because: password is for the user default, but acl has that user, too; remove one of them
  - spec: {password: {secretRef: {key: password}}}
    field: spec.password.secretRef.name
    because: Required value
  - spec: {password: {gracePeriodSeconds: -1}}
    field: spec.password.gracePeriodSeconds
    because: should be greater than or equal to 0
