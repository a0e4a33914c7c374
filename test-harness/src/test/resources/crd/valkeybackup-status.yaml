kind: ValkeyBackup
rule: The status takes any text and any store, also one that a spec would refuse.
base: {clusterRef: orders}
accepted:
  - before: {}
    status: {state: Completed, takenAt: "2026-11-30T12:00:00Z", keys: 5000000000, bytes: 900000000000, location: "s3://b/a b/../c"}
  - before: {}
    status: {state: Failed, message: "", store: {s3: {bucket: "s3://b", credentialsSecretRef: {}}, volume: {claimName: ""}}}
refused:
  - before: {}
    status: {state: Done}
    field: status.state
    because: 'supported values: "Pending", "Running", "Completed", "Failed"'
