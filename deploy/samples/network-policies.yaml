# What the cluster "orders" needs if its namespace "shop" denies all traffic by default. It fits both modes.
# Replace both names everywhere. docs/user/NETWORK.md says what to add for imports, sidecars and clients elsewhere.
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
---
# The servers connect only to each other. "kubectl valkey cli" runs in their pods, and needs DNS to follow redirects.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-valkey-egress
  namespace: shop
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
  namespace: shop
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
# Leave this one out if your applications have no egress policy yet, because it would block all their other connections.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-clients
  namespace: shop
spec:
  podSelector:
    matchLabels: {valkey-client: orders}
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
---
# Only for a cluster with an exporter. Write the namespace and the label of your Prometheus.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-metrics
  namespace: shop
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: orders}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
          podSelector:
            matchLabels: {app.kubernetes.io/name: prometheus}
      ports:
        - port: 9121
