# A sharded cluster for production, with its own ValkeyImage, ValkeyConfig and user. For a new cluster, take production.yaml.
# It needs the roles of role.yaml, and three Secrets in its namespace: orders-login with the key password, orders-tls with tls.crt, tls.key
# and ca.crt, and orders-s3 with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Write your own bucket and region below.
# The quota has room for the servers and four more of their size: a spare server, a full sync, the mover, and your application.
# Give it a new namespace: Pod Security and the quota apply to all pods there, and "kubectl delete -f" deletes the namespace.
apiVersion: v1
kind: Namespace
metadata:
  name: sales
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: room
  namespace: sales
spec:
  hard:
    requests.cpu: "5"
    requests.memory: 10Gi
    persistentvolumeclaims: "9"
    requests.storage: 36Gi
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-valkey
  namespace: sales
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: orders}
  policyTypes: [Ingress]
  ingress:
    # Your applications: the pods in this namespace with the label valkey-client=orders.
    - from:
        - podSelector:
            matchLabels: {valkey-client: orders}
      ports:
        - port: 6379
    # The pods that run this cluster's backups, restores and imports.
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey-mover, valkey.gomomento.com/mover-of: orders}
      ports:
        - port: 6379
    # The pods of the cluster and the operator also need the cluster bus.
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: orders}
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
  name: orders-valkey-egress
  namespace: sales
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: orders}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: orders}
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
  name: orders-mover
  namespace: sales
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey-mover, valkey.gomomento.com/mover-of: orders}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: orders}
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
kind: ValkeyImage
metadata:
  name: sales-9-1-2   # To upgrade, you register a second ValkeyImage.
spec:
  repository: docker.io/valkey/valkey
  tag: "9.1.2"
  version: "9.1.2"
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyConfig
metadata:
  name: sales-orders   # A change of a ValkeyConfig reaches every cluster that uses it, so this cluster has its own.
spec:
  imageRef: sales-9-1-2
  resources:                  # For each pod, as request and as limit.
    cpu: 500m
    memory: 1Gi               # Data may use 70 % of this. The rest is for connections and for full syncs.
  valkey:
    maxmemory-policy: noeviction   # A full server refuses writes. For a cache, choose allkeys-lru.
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata:
  name: orders
  namespace: sales
spec:
  configRef: sales-orders
  shards: 3                   # With three or more, Valkey elects primaries even while no operator runs.
  replicasPerShard: 1
  placement:
    zoneSpread: required      # Without zones, write bestEffort, or the pods stay Pending.
  tls:
    secretRef: orders-tls
  acl:
    - username: app
      passwordSecretRefs: [{name: orders-login}]
      permissions:
        - {roleRef: writer, keys: [{pattern: "orders:*"}]}
        - {roleRef: cluster-client}   # Clients need it to find the pod that has a key.
  storage:
    size: 4Gi                 # Allow three times maxmemory.
  failover:
    onNodeLoss: Fast
    silenceSeconds: 15        # Valkey's own election comes first, after about 7 s. Less could lose writes in a short freeze.
  backup:
    store:
      s3:
        bucket: your-bucket
        region: eu-central-1
        prefix: sales/orders
        credentialsSecretRef: {name: orders-s3}
    schedule: "0 3 * * *"     # The time is in UTC.
    retention: {maxAge: 14d}
    onShardLoss: Restore      # A shard that loses all pods and volumes gets its last backup.
