# A job queue for production, with its own ValkeyImage, ValkeyConfig and user. For a new cluster, take production.yaml.
# It needs the roles of role.yaml, and three Secrets in its namespace: jobs-login with the key password, jobs-tls with tls.crt, tls.key
# and ca.crt, and jobs-s3 with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Write your own bucket and region below.
# The quota has room for the servers and four more of their size: a spare server, a full sync, the mover, and your application.
# Give it a new namespace: Pod Security and the quota apply to all pods there, and "kubectl delete -f" deletes the namespace.
apiVersion: v1
kind: Namespace
metadata:
  name: workers
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: room
  namespace: workers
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
  name: jobs-valkey
  namespace: workers
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: jobs}
  policyTypes: [Ingress]
  ingress:
    # Your applications: the pods in this namespace with the label valkey-client=jobs.
    - from:
        - podSelector:
            matchLabels: {valkey-client: jobs}
      ports:
        - port: 6379
    # The pods that run this cluster's backups, restores and imports.
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey-mover, valkey.gomomento.com/mover-of: jobs}
      ports:
        - port: 6379
    # The pods of the cluster and the operator also need the cluster bus.
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: jobs}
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
  name: jobs-valkey-egress
  namespace: workers
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: jobs}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: jobs}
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
  name: jobs-mover
  namespace: workers
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: valkey-mover, valkey.gomomento.com/mover-of: jobs}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: jobs}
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
kind: ValkeyRole
metadata:
  name: workers-clock
spec:
  commands:
    - {name: time, access: allow}
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyImage
metadata:
  name: workers-9-1-2   # To upgrade, you register a second ValkeyImage.
spec:
  repository: docker.io/valkey/valkey
  tag: "9.1.2"
  version: "9.1.2"
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyConfig
metadata:
  name: workers-jobs   # A change of a ValkeyConfig reaches every cluster that uses it, so this cluster has its own.
spec:
  imageRef: workers-9-1-2
  resources:                  # For each pod, as request and as limit.
    cpu: 500m
    memory: 1Gi               # Data may use 70 % of this. The rest is for connections and for full syncs.
  valkey:
    maxmemory-policy: noeviction   # A full server refuses writes. Any other policy can drop jobs or their locks.
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata:
  name: jobs
  namespace: workers
spec:
  configRef: workers-jobs
  mode: Standalone
  replicasPerShard: 1
  placement:
    zoneSpread: required      # Without zones, write bestEffort, or the pods stay Pending.
  tls:
    secretRef: jobs-tls
  acl:
    - username: app
      passwordSecretRefs: [{name: jobs-login}]
      permissions:
        - {roleRef: writer, keys: [{pattern: "*"}], channels: ["*"]}
        - {roleRef: cluster-client}   # It allows INFO.
        - {roleRef: lister}           # It allows SCAN.
        - {roleRef: workers-clock}    # It allows TIME, without which Celery's worker fails.
  storage:
    size: 4Gi                 # Allow three times maxmemory.
  failover:
    onNodeLoss: Fast
    silenceSeconds: 15        # A shorter network partition or freeze loses no job. A dead Kubernetes node pauses the queue a little longer.
  backup:
    store:
      s3:
        bucket: your-bucket
        region: eu-central-1
        prefix: workers/jobs
        credentialsSecretRef: {name: jobs-s3}
    schedule: "0 * * * *"
    retention: {maxAge: 2d}
    onShardLoss: Empty        # If all pods and volumes are lost, Restore would run finished jobs again.
