kind: ValkeyCluster
rule: Autoscaling has a range of shards and either targets or thresholds.
base: {configRef: production}
accepted:
  - spec: {autoscaling: {minShards: 3, maxShards: 3, targetMemoryPercent: 70}}
  - spec: {autoscaling: {minShards: 1, maxShards: 9, targetMemoryPercent: 70, targetCpuPercent: 60, scaleOut: {stabilizationSeconds: 0, cooldownSeconds: 60}, scaleIn: {disabled: true, stabilizationSeconds: 600, cooldownSeconds: 86400}}}
  - spec: {autoscaling: {minShards: 1, maxShards: 9, scaleOut: {bandwidthMbps: 800}}}
  - spec: {autoscaling: {minShards: 1, maxShards: 9, scaleOut: {cpuPercent: 80, memoryPercent: 80, bandwidthMbps: 800}, scaleIn: {cpuPercent: 30, memoryPercent: 79, bandwidthMbps: 200}, scaleInWindowSeconds: 600, scaleOutCooldownSeconds: 0, scaleInCooldownSeconds: 1800}}
refused:
  - spec: {autoscaling: {minShards: 1, maxShards: 3, scaleIn: {cpuPercent: 30}}}
    field: spec.autoscaling
    because: nothing would add a shard
  - spec: {autoscaling: {minShards: 1, maxShards: 3, targetCpuPercent: 60, scaleOut: {memoryPercent: 80}}}
    field: spec.autoscaling
    because: targets and thresholds are mixed; allowed are either targetCpuPercent, targetMemoryPercent, stabilizationSeconds and cooldownSeconds, or cpuPercent, memoryPercent, bandwidthMbps, scaleInWindowSeconds, scaleOutCooldownSeconds and scaleInCooldownSeconds
  - spec: {autoscaling: {minShards: 1, maxShards: 3, targetCpuPercent: 60, scaleInWindowSeconds: 600}}
    field: spec.autoscaling
    because: targets and thresholds are mixed
  - spec: {autoscaling: {minShards: 1, maxShards: 3, scaleOut: {cpuPercent: 80, cooldownSeconds: 60}}}
    field: spec.autoscaling
    because: targets and thresholds are mixed
  - spec: {autoscaling: {minShards: 1, maxShards: 3, scaleOut: {bandwidthMbps: 800}, scaleIn: {bandwidthMbps: 800}}}
    field: spec.autoscaling
    because: scaleIn.bandwidthMbps is 800, but it must be below scaleOut.bandwidthMbps, which is 800
  - spec: {autoscaling: {minShards: 1, maxShards: 3, scaleOut: {cpuPercent: 50}, scaleIn: {cpuPercent: 60}}}
    field: spec.autoscaling
    because: scaleIn.cpuPercent is 60, but it must be below scaleOut.cpuPercent, which is 50
  - spec: {autoscaling: {minShards: 1, maxShards: 3, scaleOut: {memoryPercent: 50}, scaleIn: {memoryPercent: 60}}}
    field: spec.autoscaling
    because: scaleIn.memoryPercent is 60, but it must be below scaleOut.memoryPercent, which is 50
  - spec: {autoscaling: {minShards: 4, maxShards: 3, targetMemoryPercent: 70}}
    field: spec.autoscaling
    because: minShards is 4 and maxShards is 3, but minShards must not be greater than maxShards
  - spec: {autoscaling: {minShards: 1, maxShards: 3}}
    field: spec.autoscaling
    because: nothing would add a shard; set at least one of targetCpuPercent and targetMemoryPercent, or of cpuPercent, memoryPercent and bandwidthMbps in scaleOut
  - spec: {autoscaling: {minShards: 0, maxShards: 3, targetCpuPercent: 60}}
    field: spec.autoscaling.minShards
    because: should be greater than or equal to 1
  - spec: {autoscaling: {minShards: 1, maxShards: 3, targetCpuPercent: 101}}
    field: spec.autoscaling.targetCpuPercent
    because: should be less than or equal to 100
  - spec: {autoscaling: {minShards: 1, maxShards: 3, targetCpuPercent: 60, scaleOut: {cooldownSeconds: -1}}}
    field: spec.autoscaling.scaleOut.cooldownSeconds
    because: should be greater than or equal to 0
  - spec: {autoscaling: {minShards: 1, targetCpuPercent: 60}}
    field: spec.autoscaling.maxShards
    because: Required value
