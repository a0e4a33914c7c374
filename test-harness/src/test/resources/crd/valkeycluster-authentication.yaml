kind: ValkeyCluster
rule: Only a cluster without users is open, and neither field has a default.
base: {configRef: production}
accepted:
  - spec: {authentication: None}
  - spec: {authentication: None, acl: []}
  - spec: {authentication: Required, password: {}, networkPolicy: None}
refused:
  - spec: {authentication: None, password: {}}
    field: spec.authentication
    because: authentication cannot be None while password or acl names a user; remove authentication to close the cluster
  - spec: {authentication: None, acl: [{username: metrics}]}
    field: spec.authentication
    because: authentication cannot be None
  - spec: {authentication: none}
    field: spec.authentication
    because: Unsupported value
  - spec: {networkPolicy: Never}
    field: spec.networkPolicy
    because: Unsupported value
