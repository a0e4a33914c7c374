# A cluster with TLS. It needs the ValkeyConfig of deploy/samples/cluster-3x1.yaml, and waits for its Secret.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata:
  name: secure
  namespace: default
spec:
  configRef: small
  shards: 3
  replicasPerShard: 0
  tls:
    secretRef: secure-tls
