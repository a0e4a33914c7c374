kind: ValkeyCluster
rule: A permission names a role, and patterns that can stand in an ACL file.
base: {configRef: production}
accepted:
  - spec: {acl: [{username: app, permissions: [{roleRef: reader}]}]}
  - spec: {acl: [{username: app, permissions: [{roleRef: reader, keys: [{pattern: "cache:*", access: read}, {pattern: "(a)[b-c]?", access: readwrite}], channels: ["*"]}]}]}
  - spec: {acl: [{username: app, permissions: [{roleRef: reader, keys: [{pattern: "cache:*"}]}]}]}
  - spec: {acl: [{username: app, permissions: [{roleRef: reader, keys: [{pattern: "キャッシュ:*"}], channels: ["größe"]}]}]}
refused:
  - spec: {acl: [{username: app, permissions: [{keys: []}]}]}
    field: spec.acl[0].permissions[0].roleRef
    because: Required value
  - spec: {acl: [{username: app, permissions: [{roleRef: reader, keys: [{pattern: "a b", access: read}]}]}]}
    field: spec.acl[0].permissions[0].keys[0].pattern
    because: should match
  - spec: {acl: [{username: app, permissions: [{roleRef: reader, keys: [{pattern: "a)", access: read}]}]}]}
    field: spec.acl[0].permissions[0].keys[0].pattern
    because: should match
  - spec: {acl: [{username: app, permissions: [{roleRef: reader, channels: ["a\nb"]}]}]}
    field: spec.acl[0].permissions[0].channels[0]
    because: should match
  - spec: {acl: [{username: app, permissions: [{roleRef: reader, keys: [{pattern: a, access: all}]}]}]}
    field: spec.acl[0].permissions[0].keys[0].access
    because: 'supported values: "read", "write", "readwrite"'
