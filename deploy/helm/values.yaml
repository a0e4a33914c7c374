# README.md describes each value.

# No registry can have this name. Load your build under it, or name your own registry.
image: unpublished.invalid/valkey-operator:v0.11.0
imagePullPolicy: IfNotPresent
imagePullSecrets: []
replicaCount: 1
resources:
  requests:
    cpu: 100m
    memory: 128Mi
  limits:
    memory: 384Mi
largeFleet: false

logLevel: info
defaultZoneSpread: bestEffort
watchNamespace: ""
confinement: false
catalog:
  enabled: false
  images: {}
moverImage: ""
moverProxy: ""
moverNoProxy: ""
moverNodeRole: ""
transport: ""

nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""

commonLabels: {}
commonAnnotations: {}
podLabels: {}
podAnnotations: {}
serviceAccount:
  annotations: {}

monitoring:
  metricsPort: 0
  service:
    enabled: true
    annotations: {}
  podMonitor:
    enabled: false
    interval: ""
    labels: {}
  rules: false
  ruleLabels: {}

networkPolicy:
  enabled: false
  apiServerPorts: [443, 6443, 8443]
  apiServerPeers: []
  metricsPeers: []
  extraEgress: []
