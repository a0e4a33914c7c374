kind: ValkeyCluster
rule: An import's address holds no password, and its settings for TLS are never silently ignored.
base: {configRef: production}
accepted:
  - spec: {bootstrap: {import: {address: "redis.shop.svc:6379", method: Scan}}}
  - spec: {bootstrap: {import: {address: "redis://[2001:db8::1]:6379/", tls: false, pauseSeconds: 86400}}}
  - spec: {bootstrap: {import: {address: "rediss://redis.example.com", caSecretRef: {name: ca}}}}
  - spec: {bootstrap: {import: {address: "10.0.0.1:6380", tls: true, serverName: redis.example.com, certificateSecretRef: {name: c}}}}
refused:
  - spec: {bootstrap: {import: {}}}
    field: spec.bootstrap.import.address
    because: Required value
  - spec: {bootstrap: {import: {address: "redis://:swordfish@redis:6379"}}}
    field: spec.bootstrap.import.address
    because: address must not contain a username or password; put them into the Secret that credentialsSecretRef names
    unsaid: swordfish
  - spec: {bootstrap: {import: {address: "redis:6380,password=swordfish"}}}
    field: spec.bootstrap.import.address
    because: address must be host:port, or a redis:// or rediss:// URL without a database, such as redis.shop.svc:6379
    unsaid: swordfish
  - spec: {bootstrap: {import: {address: "redis://redis:6379/3"}}}
    field: spec.bootstrap.import.address
    because: URL without a database
  - spec: {bootstrap: {import: {address: "rediss://redis:6379", tls: false}}}
    field: spec.bootstrap.import.tls
    because: tls is false, so address must not begin with rediss://
  - spec: {bootstrap: {import: {address: "redis:6379", caSecretRef: {name: ca}}}}
    field: spec.bootstrap.import.tls
    because: with serverName, caSecretRef or certificateSecretRef, tls must be true
  - spec: {bootstrap: {import: {address: "redis:6379", pauseSeconds: 0}}}
    field: spec.bootstrap.import.pauseSeconds
    because: should be greater than or equal to 1
