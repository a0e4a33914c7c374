apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata: {name: shop}
spec:
  mode: Standalone
  replicasPerShard: 1
  resources: {memory: 1Gi}
  password: {}
  storage: {size: 4Gi}
