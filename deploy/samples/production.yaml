# A cluster with replicas in different zones, TLS, a user, and a NetworkPolicy. For a new cluster, take production-sharded.yaml.
# It needs the namespace shop, the Secrets orders-tls and orders-app, and the roles of role.yaml.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyImage
metadata:
  name: valkey-9-1-2          # Name it after the version. To upgrade, you register a second ValkeyImage.
spec:
  repository: docker.io/valkey/valkey
  tag: "9.1.2"
  version: "9.1.2"            # The version of valkey-server in that image.
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyConfig
metadata:
  name: orders                # A change of a ValkeyConfig reaches every cluster that uses it, so this cluster has its own.
spec:
  imageRef: valkey-9-1-2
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
  namespace: shop
spec:
  configRef: orders
  shards: 3                   # With three or more shards, Valkey can elect a new primary even while the operator is down.
  replicasPerShard: 1         # This is the default. Without a replica, a shard loses its data with its only pod.
  placement:
    # The pods of a shard run in different zones, or stay Pending. Your Kubernetes nodes need the label topology.kubernetes.io/zone.
    # Without zones, write bestEffort. The pods of a shard then still run on different Kubernetes nodes where that is possible.
    zoneSpread: required
  tls:
    secretRef: orders-tls     # TLS cannot be added later.
  acl:                        # With at least one user, clients must log in.
    - username: app
      passwordSecretRefs:
        - name: orders-app    # The password is under the key "password".
      permissions:
        - roleRef: writer     # The user may read and write the keys that match the pattern.
          keys:
            - pattern: "orders:*"
        - roleRef: cluster-client   # Every client needs this role to find the pod that has a key.
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-valkey
  namespace: shop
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
