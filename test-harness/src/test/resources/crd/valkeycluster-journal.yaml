kind: ValkeyCluster
rule: A journal needs a bucket, a schedule and a replica. A restore reads one time of it, and a standby follows it until its promotion.
base: {configRef: production}
accepted:
  - spec: {replicasPerShard: 1, backup: {store: {s3: {bucket: b}}, schedule: "@daily", continuous: true}}
  - spec: {replicasPerShard: 0, backup: {store: {volume: {claimName: b}}, continuous: false}}
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, time: "2027-03-01T09:30:00Z"}}}
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, time: "2027-03-01 10:30+01:00", name: journal_7d0e3f6a-1b2c}}}
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, time: latest, follow: true}}}
  - spec: {bootstrap: {restore: {backupRef: monday, follow: false}}}
  - before: {bootstrap: {restore: {store: {s3: {bucket: b}}, follow: true}}}
    spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, follow: false}}}
  - before: {bootstrap: {restore: {store: {s3: {bucket: b}}, follow: false}}}
    spec: {}
refused:
  - spec: {replicasPerShard: 1, backup: {store: {s3: {bucket: b}}, continuous: true}}
    field: spec.backup.continuous
    because: continuous may be true only with store.s3 and a schedule, because a journal goes on from the scheduled backups
  - spec: {replicasPerShard: 1, backup: {store: {volume: {claimName: b}}, schedule: "@daily", continuous: true}}
    field: spec.backup.continuous
    because: continuous may be true only with store.s3 and a schedule
  - spec: {replicasPerShard: 0, backup: {store: {s3: {bucket: b}}, schedule: "@daily", continuous: true}}
    field: spec.replicasPerShard
    because: replicasPerShard is 0, allowed with backup.continuous is 1 or more, because the journal follows a replica
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, time: "2027-03-01T09:30:00"}}}
    field: spec.bootstrap.restore.time
    because: time is '2027-03-01T09:30:00', allowed is Latest, or a time with its zone, such as 2027-03-01T09:30:00Z
  - spec: {bootstrap: {restore: {time: Latest}}}
    field: spec.bootstrap.restore.store
    because: with name, newest, files, time or follow, store must be set
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, time: Latest, name: monday}}}
    field: spec.bootstrap.restore
    because: with time or follow, backupRef, newest and files cannot be set, and name must be a journal's folder, such as journal_UID
  - spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, time: "2027-03-01T09:30:00Z", follow: true}}}
    field: spec.bootstrap.restore.time
    because: with follow, time may only be Latest; leave out time, or set follow to false
  - before: {bootstrap: {restore: {store: {s3: {bucket: b}}, time: Latest, follow: true}}}
    spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, time: Latest}}}
    field: spec.bootstrap
    because: follow cannot be removed from a standby; to promote it, set bootstrap.restore.follow to false
  - before: {bootstrap: {restore: {store: {s3: {bucket: b}}, follow: false}}}
    spec: {bootstrap: {restore: {store: {s3: {bucket: b}}, follow: true}}}
    field: spec.bootstrap
    because: follow cannot become true after the cluster was created, because a promotion cannot be undone; create a new standby
