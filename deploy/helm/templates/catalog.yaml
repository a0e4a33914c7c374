{{- if (.Values.catalog).enabled }}
{{- range .Files.Get "catalog.yaml" | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- /* Clusters refer to these objects, and would become Invalid if Helm deleted them. */}}
{{- $annotations := merge (dict "helm.sh/resource-policy" "keep") ($object.metadata.annotations | default dict) }}
---
apiVersion: {{ $object.apiVersion }}
kind: {{ $object.kind }}
metadata:
  name: {{ $object.metadata.name }}
  {{- include "valkey-operator.metadata" (list $ (dict "annotations" $annotations)) }}
spec: {{- toYaml $object.spec | nindent 2 }}
{{- end }}
{{- end }}
