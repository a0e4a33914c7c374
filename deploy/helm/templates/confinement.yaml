{{- if .Values.confinement }}
{{- $account := printf "system:serviceaccount:%s:" .Release.Namespace }}
{{- range .Files.Get "confinement.yaml" | replace "system:serviceaccount:valkey-operator:" $account | splitList "\n---\n" }}
{{- $object := fromYaml . }}
---
apiVersion: {{ $object.apiVersion }}
kind: {{ $object.kind }}
metadata:
  name: {{ $object.metadata.name }}
  {{- include "valkey-operator.metadata" (list $ dict) }}
spec: {{- toYaml $object.spec | nindent 2 }}
{{- end }}
{{- end }}
