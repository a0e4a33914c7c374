kind: ValkeyBackup
rule: A backup stays with its cluster.
base: {clusterRef: orders}
accepted:
  - spec: {}
  - name: orders.before-9.1
    spec: {}
refused:
  - before: {}
    spec: {clusterRef: other}
    field: spec.clusterRef
    because: clusterRef is 'other', but it cannot be changed from 'orders'; create a new ValkeyBackup
  - spec: {clusterRef: null}
    field: spec.clusterRef
    because: Required value
