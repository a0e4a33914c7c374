kind: ValkeyCluster
rule: Usernames are visible ASCII, each stands once, and some are the operator's own.
base: {configRef: production}
accepted:
  - spec: {acl: [{username: app}, {username: app2}]}
  - spec: {acl: [{username: default}]}
  - spec: {acl: [{username: team:orders@example.com}]}
refused:
  - spec: {acl: [{username: _operator}]}
    field: spec.acl[0].username
    because: username is '_operator', but this name is reserved for the operator
  - spec: {acl: [{username: app}, {username: _replication}]}
    field: spec.acl[1].username
    because: username is '_replication', but this name is reserved for the operator
  - spec: {acl: [{username: _operator-identity}]}
    field: spec.acl[0].username
    because: username is '_operator-identity', but this name is reserved for the operator
  - spec: {acl: [{username: _operator-backup}]}
    field: spec.acl[0].username
    because: username is '_operator-backup', but this name is reserved for the operator
  - spec: {acl: [{username: _operator-restore}]}
    field: spec.acl[0].username
    because: username is '_operator-restore', but this name is reserved for the operator
  - spec: {acl: [{username: _operator-import}]}
    field: spec.acl[0].username
    because: username is '_operator-import', but this name is reserved for the operator
  - spec: {acl: [{username: app on}]}
    field: spec.acl[0].username
    because: username is 'app on', but a username may contain only visible ASCII characters and no spaces
  - spec: {acl: [{username: "app\nuser x"}]}
    field: spec.acl[0].username
    because: a username may contain only visible ASCII characters and no spaces
  - spec: {acl: [{username: app}, {username: other}, {username: app}]}
    field: spec.acl[2]
    because: Duplicate value
  - spec: {acl: [{passwordHashes: []}]}
    field: spec.acl[0].username
    because: Required value
