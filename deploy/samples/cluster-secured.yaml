# A cluster with users, TLS and placement. It needs the objects in image.yaml, config.yaml and role.yaml. In its own
# namespace, it also needs a Secret of type kubernetes.io/tls with tls.crt, tls.key and ca.crt.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata:
  name: orders
  namespace: default
spec:
  configRef: large
  shards: 3
  replicasPerShard: 1
  acl:
    - username: orders
      passwordHashes:
        # The output of: printf '%s' PASSWORD | sha256sum
        - 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
      permissions:
        - roleRef: cluster-client
        - roleRef: writer
          keys:
            - pattern: "orders:*"
              access: readwrite
          channels:
            - "orders.*"
        - roleRef: reader
          keys:
            - pattern: "catalog:*"
              access: read
  tls:
    secretRef: orders-tls
  placement:
    zones: [z1, z2, z3]
    zoneSpread: required
    nodeSelector:
      kubernetes.io/os: linux
  podAnnotations:
    example.com/team: orders
