kind: ValkeyCluster
rule: Pods take any label but those by which the operator finds them.
base: {configRef: production}
accepted:
  - spec: {podLabels: {app.kubernetes.io/part-of: shop, team: ""}}
refused:
  - spec: {podLabels: {app.kubernetes.io/name: cache}}
    field: spec.podLabels
    because: the prefix valkey.gomomento.com/ and the labels app.kubernetes.io/name, instance and managed-by are reserved for the operator
  - spec: {podLabels: {team: a b}}
    field: spec.podLabels
    because: names and values may have only letters and digits, with '-', '_' or '.' between them, as in example.com/team=shop
