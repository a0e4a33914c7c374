kind: ValkeyCluster
rule: The status holds the words of the contract alone.
base: {configRef: production}
accepted:
  - before: {}
    status: {state: Creating, formedAt: "2026-11-30T12:00:00Z"}
  - before: {}
    status: {backup: {lastBackup: "", next: "2026-11-30T12:00:00Z"}, restore: {state: Pending, message: "", slots: "0-99,200", shards: [0, 2]}}
  - before: {}
    status: {import: {state: Following, copiedKeys: 5000000000, copiedBytes: 900000000000, lagBytes: 0, crossSlotCommands: 3}}
refused:
  - before: {}
    status: {state: Sleeping}
    field: status.state
    because: 'supported values: "Creating", "Active", "Updating", "Invalid", "Failed"'
  - before: {}
    status: {formedAt: yesterday}
    field: status.formedAt
    because: must be of type date-time
