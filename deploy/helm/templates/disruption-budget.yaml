{{- if gt (int .Values.replicaCount) 1 -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: valkey-operator
  namespace: {{ quote .Release.Namespace }}
  {{- include "valkey-operator.metadata" (list . dict) }}
spec:
  maxUnavailable: 1
  # Operators that crash must not block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "valkey-operator.podSelector" . | nindent 6 }}
{{- end }}
