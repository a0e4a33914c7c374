kind: ValkeyCluster
rule: Affinity is written as in a pod.
base: {configRef: production}
accepted:
  - spec: {placement: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
      {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: batch}}}]}}}}
refused:
  - spec: {placement: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In}]}]}}}}}
    field: spec.placement.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0]
    because: the operators In and NotIn must have values, and the others must have none
