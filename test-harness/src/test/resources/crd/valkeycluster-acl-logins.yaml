kind: ValkeyCluster
rule: A user has either noPassword or passwords, and a grace period lasts 30 days at most.
base: {configRef: production}
accepted:
  - spec: {acl: [{username: default, noPassword: true, passwordHashes: [], keepConnections: true}]}
  - spec: {acl: [{username: app, noPassword: false, passwordSecretRefs: [{name: app}], passwordGracePeriodSeconds: 2592000}]}
  - spec: {acl: [{username: app, secret: {name: app-valkey, labels: {team: shop}, annotations: {example.com/mirror: "true"}}}]}
refused:
  - spec: {acl: [{username: app, secret: {}}]}
    field: spec.acl[0].secret.name
    because: Required value
  - spec: {acl: [{username: app, secret: {name: App}}]}
    field: spec.acl[0].secret.name
    because: should match
  - spec: {acl: [{username: app, noPassword: true, passwordSecretRefs: [{name: app}]}]}
    field: spec.acl[0]
    because: noPassword is true and the user has a password, but only one of them is allowed; remove noPassword, or passwordHashes and passwordSecretRefs
  - spec: {acl: [{username: app, passwordGracePeriodSeconds: 2592001}]}
    field: spec.acl[0].passwordGracePeriodSeconds
    because: should be less than or equal to 2592000
