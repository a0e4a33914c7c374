# A cluster that is backed up to S3 every night, and one backup right away. It needs the ValkeyConfig of cluster-3x1.yaml, a bucket,
# and the Secret s3-login with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata:
  name: carts
  namespace: default
spec:
  configRef: small
  shards: 3
  replicasPerShard: 1
  backup:
    store:
      s3:
        endpoint: https://s3.example.com   # Leave this line and the next out for Amazon S3.
        pathStyle: true
        region: eu-west-1
        bucket: shop-backups
        prefix: carts
        credentialsSecretRef: {name: s3-login}
    schedule: "0 3 * * *"
    timeZone: Europe/Berlin
    retention: {count: 7}
    onShardLoss: Restore      # A shard that has lost all its copies is restored from the newest backup.
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyBackup
metadata:
  name: carts-first
  namespace: default
  annotations:
    valkey.gomomento.com/keep: "true"   # Retention never deletes it.
spec:
  clusterRef: carts
