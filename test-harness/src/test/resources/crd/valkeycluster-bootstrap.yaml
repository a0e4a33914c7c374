kind: ValkeyCluster
rule: A cluster gets one source of data, and only when it is created. The source can be corrected or removed.
base: {configRef: production}
accepted:
  - before: {bootstrap: {restore: {backupRef: mondya}}}
    spec: {bootstrap: {restore: {backupRef: monday}}}
  - before: {bootstrap: {import: {address: "redis:6379"}}}
    spec: {bootstrap: {import: {address: "redis:6379", cutOver: true}}}
  - before: {bootstrap: {restore: {backupRef: monday}}}
    spec: {}
refused:
  - before: {}
    spec: {bootstrap: {restore: {backupRef: monday}}}
    field: spec.bootstrap
    because: bootstrap cannot be added after the cluster was created; create a new cluster with bootstrap
  - spec: {bootstrap: {}}
    field: spec.bootstrap
    because: bootstrap has neither restore nor import; set one of them
  - spec: {bootstrap: {restore: {backupRef: monday}, import: {address: "redis:6379"}}}
    field: spec.bootstrap
    because: bootstrap has restore and import, but only one of them may be set
