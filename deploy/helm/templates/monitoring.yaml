{{- $monitoring := .Values.monitoring | default dict }}
{{- $port := include "valkey-operator.metricsPort" . }}
{{- if and $port (dig "service" "enabled" true $monitoring) }}
---
apiVersion: v1
kind: Service
metadata:
  name: valkey-operator-metrics
  namespace: {{ quote .Release.Namespace }}
  {{- include "valkey-operator.metadata" (list . (dict "annotations" ($monitoring.service).annotations)) }}
spec:
  selector: {{- include "valkey-operator.podSelector" . | nindent 4 }}
  ports:
    - name: metrics
      port: {{ $port }}
      targetPort: metrics
{{- end }}
{{- if ($monitoring.podMonitor).enabled }}
{{- if not $port }}
{{- fail "monitoring.podMonitor.enabled is true, but monitoring.metricsPort is 0; set it to a port from 1024 to 65535" }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: valkey-operator
  namespace: {{ quote .Release.Namespace }}
  {{- include "valkey-operator.metadata" (list . (dict "labels" $monitoring.podMonitor.labels)) }}
spec:
  selector:
    matchLabels: {{- include "valkey-operator.podSelector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      path: /metrics
      {{- with $monitoring.podMonitor.interval }}
      interval: {{ quote . }}
      {{- end }}
{{- end }}
{{- if $monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: valkey
  namespace: {{ quote .Release.Namespace }}
  {{- include "valkey-operator.metadata" (list . (dict "labels" $monitoring.ruleLabels)) }}
spec: {{- .Files.Get "rules.yaml" | nindent 2 }}
{{- end }}
