apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata: {name: shop}
spec:
  mode: Standalone
  resources: {memory: 1Gi}
  storage: {size: 4Gi}
