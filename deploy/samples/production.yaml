# A cluster for production. It needs deploy/catalog.yaml, and the Secrets shop-valkey-tls and shop-valkey-s3 of docs/user/PRODUCTION.md.
# Give it a new namespace: Pod Security and the quota apply to all pods there, and "kubectl delete -f" deletes the namespace.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
# The quota has room for the two servers, and for four more of their size:
# - a spare server for rolling updates and drains
# - what a server borrows for a full sync, which can be as much as it has
# - the mover, which takes backups, and the pods that read volumes, at 100m and 128Mi each. Further ones take the room of lost servers.
# - your application
# It allows a claim for each server, and a spare claim for each shard.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: room
  namespace: shop
spec:
  hard:
    requests.cpu: "3"
    requests.memory: 6Gi
    persistentvolumeclaims: "3"
    requests.storage: 12Gi
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-valkey-ingress
  namespace: shop
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: shop-valkey}
  policyTypes: [Ingress]
  ingress:
    # Your applications: the pods in this namespace with the label valkey-client=shop-valkey.
    - from:
        - podSelector:
            matchLabels: {valkey-client: shop-valkey}
      ports:
        - port: 6379
    # The pods that run this cluster's backups, restores and imports.
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey-mover, valkey.gomomento.com/mover-of: shop-valkey}
      ports:
        - port: 6379
    # The pods of the cluster and the operator also need the cluster bus.
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: shop-valkey}
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: valkey-operator}
          podSelector:
            matchLabels: {app: valkey-operator}
      ports:
        - port: 6379
        - port: 16379
---
# The servers connect only to each other. "kubectl valkey cli" runs in their pods, and needs DNS to follow redirects.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-valkey-egress
  namespace: shop
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: shop-valkey}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: shop-valkey}
      ports:
        - port: 6379
        - port: 16379
    # DNS, wherever it runs. OpenShift's listens on 5353.
    - ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
        - {protocol: UDP, port: 5353}
        - {protocol: TCP, port: 5353}
---
# The pods that run backups, restores and imports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-valkey-mover
  namespace: shop
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey-mover, valkey.gomomento.com/mover-of: shop-valkey}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: shop-valkey}
      ports:
        - port: 6379
    # DNS, wherever it runs. OpenShift's listens on 5353.
    - ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
        - {protocol: UDP, port: 5353}
        - {protocol: TCP, port: 5353}
    # The S3 store and AWS STS, at any address. Change the port if your store or your proxy has another.
    - ports:
        - port: 443
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata: {name: shop-valkey, namespace: shop}
spec:
  mode: Standalone
  resources: {cpu: 500m, memory: 1Gi}
  storage: {size: 4Gi}        # Allow three times maxmemory.
  valkey:
    maxmemory-policy: noeviction   # A full server refuses writes. For a cache, write allkeys-lru.
  placement:
    zoneSpread: required      # Without zones, write bestEffort, or the pods stay Pending.
  tls:
    secretRef: shop-valkey-tls
  backup:
    store:
      s3:
        bucket: your-bucket
        region: eu-central-1
        prefix: shop/shop-valkey
        credentialsSecretRef: {name: shop-valkey-s3}
    schedule: "0 3 * * *"     # The time is in UTC.
    retention: {maxAge: 14d}
    onShardLoss: Restore      # If all pods and volumes are lost, the last backup is restored.
