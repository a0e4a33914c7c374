kind: ValkeyCluster
rule: A restore reads a ValkeyBackup, a folder of a store, or files below a store's prefix.
base: {configRef: production}
accepted:
  - spec: {bootstrap: {restore: {backupRef: monday, serviceAccountName: backups}}}
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, name: monday}}}
  - spec: {bootstrap: {restore: {store: {volume: {claimName: export}}, files: [a b/dump..rdb, ..rdb]}}}
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, newest: true}}}
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, newest: false, name: monday}}}
refused:
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, newest: true, name: monday}}}
    field: spec.bootstrap.restore
    because: restore has several of backupRef, name, newest and files, but only one of them may be set
  - spec: {bootstrap: {restore: {newest: true}}}
    field: spec.bootstrap.restore.store
    because: with name, newest, files, time or follow, store must be set
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}}}}
    field: spec.bootstrap.restore
    because: restore has none of backupRef, name, newest, files, time and follow; set one of them
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, name: monday, files: [dump.rdb]}}}
    field: spec.bootstrap.restore
    because: restore has several of backupRef, name, newest and files, but only one of them may be set
  - spec: {bootstrap: {restore: {name: monday}}}
    field: spec.bootstrap.restore.store
    because: with name, newest, files, time or follow, store must be set
  - spec: {bootstrap: {restore: {backupRef: monday, store: {s3: {bucket: b}}}}}
    field: spec.bootstrap.restore.store
    because: with backupRef, store must be left out, because a ValkeyBackup knows its store
  - spec: {bootstrap: {restore: {store: {}, name: monday}}}
    field: spec.bootstrap.restore.store
    because: store has neither s3 nor volume; set one of them
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, files: [a/../../dump.rdb]}}}
    field: spec.bootstrap.restore.files[0]
    because: files has 'a/../../dump.rdb', allowed is a path below the store without a leading / and without .., such as export/dump.rdb
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, files: [a.rdb, /dump.rdb]}}}
    field: spec.bootstrap.restore.files[1]
    because: files has '/dump.rdb', allowed is a path below the store
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, files: []}}}
    field: spec.bootstrap.restore.files
    because: should have at least 1 items
