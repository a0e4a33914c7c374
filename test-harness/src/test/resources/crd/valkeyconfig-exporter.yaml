kind: ValkeyConfig
rule: An exporter needs an image, and a password if it has a user.
accepted:
  - spec: {exporter: {image: "example.com:5000/redis_exporter:v1", resources: {cpu: 0.1, memory: 32Mi}}}
refused:
  - spec: {exporter: {image: redis_exporter, username: metrics}}
    field: spec.exporter
    because: username and passwordSecretRef must be set together
