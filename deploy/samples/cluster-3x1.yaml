# A small cluster of three shards with one replica each. Create it with: kubectl apply -f cluster-3x1.yaml
# Then watch it with: kubectl get valkeyclusters -w
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyImage
metadata:
  name: valkey-9-1
spec:
  repository: docker.io/valkey/valkey
  tag: "9.1.2"
  version: "9.1.2"
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyConfig
metadata:
  name: small
spec:
  imageRef: valkey-9-1
  resources:
    cpu: 100m
    memory: 128Mi
  valkey:
    maxmemory-policy: allkeys-lru
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata:
  name: sample
  namespace: default
spec:
  configRef: small
  shards: 3
  replicasPerShard: 1
