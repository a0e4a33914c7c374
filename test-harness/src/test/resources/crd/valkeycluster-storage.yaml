kind: ValkeyCluster
rule: Volumes have a size that a server can use. Everything about them may change.
base: {configRef: production}
accepted:
  - spec: {storage: {size: 128Mi}}
    stored: {storage: {size: 128Mi, fsync: EverySecond, whenDeleted: Retain}}
  - spec: {storage: {size: 10000000000, storageClassName: ""}}
  - spec: {storage: {size: "1e9"}}
  - spec: {storage: {size: 1Gi, keepUnusedSeconds: 0}}
  - before: {}
    spec: {storage: {size: 1.5G, storageClassName: ssd.example.com, fsync: Always, whenDeleted: Delete}}
  - before: {storage: {size: 10Gi, storageClassName: slow}}
    spec: {storage: {size: 1Gi, storageClassName: fast}}
refused:
  - spec: {storage: {}}
    field: spec.storage.size
    because: Required value
  - spec: {storage: {size: 10}}
    field: spec.storage.size
    because: size is '10', allowed is a quantity from 128Mi to 1Pi, such as 10Gi
  - spec: {storage: {size: 128M}}
    field: spec.storage.size
    because: size is '128M', allowed is a quantity from 128Mi to 1Pi, such as 10Gi
  - spec: {storage: {size: 10GB}}
    field: spec.storage.size
    because: size is '10GB', allowed is a quantity from 128Mi to 1Pi, such as 10Gi
  - spec: {storage: {size: 9Ei}}
    field: spec.storage.size
    because: size is '9Ei', allowed is a quantity from 128Mi to 1Pi, such as 10Gi
  - spec: {storage: {size: 1Gi, storageClassName: Fast SSD}}
    field: spec.storage.storageClassName
    because: storageClassName is 'Fast SSD', allowed is a name that kubectl get storageclass lists, such as fast-ssd
  - spec: {storage: {size: 1Gi, fsync: everysec}}
    field: spec.storage.fsync
    because: 'supported values: "EverySecond", "Always"'
  - spec: {storage: {size: 1Gi, keepUnusedSeconds: -1}}
    field: spec.storage.keepUnusedSeconds
    because: should be greater than or equal to 0
  - spec: {storage: {size: 1Gi, keepUnusedSeconds: 31536001}}
    field: spec.storage.keepUnusedSeconds
    because: should be less than or equal to 31536000
  - spec: {hibernate: true}
    field: spec.hibernate
    because: hibernate may be true only with storage, because the cluster would lose its data; add storage, or remove hibernate
