kind: ValkeyCluster
rule: Backups go to exactly one store. The operator judges the schedule and its time zone.
base: {configRef: production}
accepted:
  - spec: {backup: {store: {volume: {claimName: backups}}}}
  - spec:
      backup:
        store:
          s3:
            bucket: shop.backups-1
            prefix: a b/c
            endpoint: http://[2001:db8::1]:9000/s3
            region: eu-west-1
            pathStyle: true
            credentialsSecretRef: {name: s3}
            caSecretRef: {name: ca}
            encryption: {algorithm: "aws:kms", kmsKeyID: alias/backups}
        serviceAccountName: backups
        schedule: 0 3 * * *
        timeZone: Europe/Berlin
        suspend: true
        retention: {count: 7, maxAge: 1w2d3h4m5s}
        onShardLoss: Restore
    stored: {backup: {store: {s3: {prefix: a b/c, caSecretRef: {name: ca}}}, retention: {count: 7}, onShardLoss: Restore}}
  - spec: {backup: {store: {s3: {bucket: b}}, schedule: now and then, timeZone: Mars/Olympus}}
  - before: {}
    spec: {backup: {store: {s3: {bucket: b}}}}
  - before: {backup: {store: {s3: {bucket: b}}}}
    spec: {backup: {store: {volume: {claimName: backups}}}}
  - spec: {mover: {resources: {cpu: 2, memory: 1Gi}}}
    stored: {mover: {resources: {cpu: 2, memory: 1Gi}}}
  - spec: {mover: {resources: {cpu: 500m}}}
  - spec: {mover: {podAnnotations: {gke-gcsfuse/volumes: "true"}}}
    stored: {mover: {podAnnotations: {gke-gcsfuse/volumes: "true"}}}
refused:
  - spec: {backup: {store: {s3: {bucket: b, encryption: {algorithm: AES256, kmsKeyID: alias/backups}}}}}
    field: spec.backup.store.s3.encryption
    because: kmsKeyID is set with the algorithm AES256, allowed with it are aws:kms and aws:kms:dsse
  - spec: {mover: {podAnnotations: {valkey.gomomento.com/task: x}}}
    field: spec.mover.podAnnotations
    because: podAnnotations has 'valkey.gomomento.com/task', but the prefix valkey.gomomento.com/ is reserved for the operator
  - spec: {mover: {podAnnotations: {"two words": x}}}
    field: spec.mover.podAnnotations
    because: podAnnotations has 'two words', but a name may have at most 63
  - spec: {mover: {resources: {cpu: fast}}}
    field: spec.mover.resources.cpu
    because: cpu is 'fast', allowed is a quantity of 1m or more, such as 500m or 2
  - spec: {mover: {resources: {memory: 256m}}}
    field: spec.mover.resources.memory
    because: memory is '256m', allowed is a quantity of 64Mi or more, such as 256Mi or 1Gi
  - spec: {backup: {schedule: "@daily"}}
    field: spec.backup.store
    because: Required value
  - spec: {backup: {store: {}}}
    field: spec.backup.store
    because: store has neither s3 nor volume; set one of them
  - spec: {backup: {store: {s3: {bucket: b}, volume: {claimName: backups}}}}
    field: spec.backup.store
    because: store has s3 and volume, but only one of them may be set
  - spec: {backup: {store: {s3: {bucket: "s3://b/orders"}}}}
    field: spec.backup.store.s3.bucket
    because: bucket is 's3://b/orders', allowed is only the name of a bucket, such as shop-backups; a folder belongs in prefix
  - spec: {backup: {store: {s3: {bucket: b, endpoint: "s3.example.com:9000"}}}}
    field: spec.backup.store.s3.endpoint
    because: endpoint is 's3.example.com:9000', allowed is an http:// or https:// URL, such as https://s3.example.com:9000
  - spec: {backup: {store: {s3: {bucket: b, endpoint: "key:swordfish@s3.example.com"}}}}
    field: spec.backup.store.s3.endpoint
    because: endpoint must not contain credentials; put them into the Secret that credentialsSecretRef names
    unsaid: swordfish
  - spec: {backup: {store: {s3: {bucket: b}}, retention: {maxAge: 30 days}}}
    field: spec.backup.retention.maxAge
    because: maxAge is '30 days', allowed is a time above 0 in the units w, d, h, m and s, such as 30d, 36h or 1d12h
  - spec: {backup: {store: {s3: {bucket: b}}, retention: {maxAge: 0d}}}
    field: spec.backup.retention.maxAge
    because: maxAge is '0d', allowed is a time above 0
  - spec: {backup: {store: {s3: {bucket: b}}, retention: {maxAge: ""}}}
    field: spec.backup.retention.maxAge
    because: maxAge is '', allowed is a time above 0
  - spec: {backup: {store: {s3: {bucket: b}}, retention: {count: 0}}}
    field: spec.backup.retention.count
    because: should be greater than or equal to 1
  - spec: {backup: {store: {s3: {bucket: b}}, onShardLoss: Refill}}
    field: spec.backup.onShardLoss
    because: 'supported values: "Empty", "Restore", "Wait"'
