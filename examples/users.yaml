# The sample cluster with three users. It needs deploy/samples/role.yaml and the Secret shop-password.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata:
  name: sample
  namespace: default
spec:
  configRef: small
  shards: 3
  replicasPerShard: 1
  acl:
    - username: shop
      passwordSecretRefs:
        - name: shop-password
      permissions:
        - roleRef: writer
          keys: [{pattern: "shop:*"}]
        - roleRef: cluster-client
    - username: dashboard
      # The output of: printf '%s' test | sha256sum
      passwordHashes: [9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08]
      permissions:
        - roleRef: reader
          keys: [{pattern: "*", access: read}]
        - roleRef: cluster-client
    - username: exporter
      passwordHashes: [9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08]
      permissions:
        - roleRef: exporter
    - username: default
      enabled: false
