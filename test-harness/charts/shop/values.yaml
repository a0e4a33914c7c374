image: docker.io/valkey/valkey:9.1.2

valkey:
  # Without it, the cluster takes the default ValkeyConfig.
  config: ""
  # Another controller delivers this Secret, as External Secrets does.
  passwordSecret: shop-valkey-password
  podAnnotations: {}
  podLabels:
  tolerations: []
