kind: ValkeyConfig
rule: A configuration may bring users, under the rules that hold for a cluster's own.
accepted:
  - spec: {acl: []}
  - spec: {acl: [{username: app, passwordHashes: [9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08], permissions: [{roleRef: reader, keys: [{pattern: "cache:*"}]}]}]}
refused:
  - spec: {acl: [{username: app}, {username: app}]}
    field: spec.acl
    because: a username may appear only once in acl
  - spec: {acl: [{username: _operator}]}
    field: spec.acl[0].username
    because: username is '_operator', but this name is reserved for the operator
  - spec: {acl: [{username: app on}]}
    field: spec.acl[0].username
    because: username is 'app on', but a username may contain only visible ASCII characters and no spaces
  - spec: {acl: [{username: app, passwordHashes: [swordfish]}]}
    field: spec.acl[0].passwordHashes
    because: each hash must be the SHA-256 of a password as 64 hex digits, such as the output of printf '%s' PASSWORD | sha256sum
    unsaid: swordfish
  - spec: {acl: [{username: app, noPassword: true, passwordSecretRefs: [{name: app}]}]}
    field: spec.acl[0]
    because: noPassword is true and the user has a password, but only one of them is allowed; remove noPassword, or passwordHashes and passwordSecretRefs
