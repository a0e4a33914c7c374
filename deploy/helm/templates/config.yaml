apiVersion: v1
kind: ConfigMap
metadata:
  name: valkey-operator-config
  namespace: {{ quote .Release.Namespace }}
  {{- include "valkey-operator.metadata" (list . dict) }}
data: {{- include "valkey-operator.config" . | nindent 2 }}
