{{- if (.Values.catalog).enabled }}
{{- range .Files.Get "catalog.yaml" | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- /* Clusters refer to these objects, and would become Invalid if Helm deleted them. */}}
{{- $annotations := merge (dict "helm.sh/resource-policy" "keep") ($object.metadata.annotations | default dict) }}
{{- $spec := $object.spec }}
{{- if eq $object.kind "ValkeyImage" }}
{{- with get ($.Values.catalog.images | default dict) $object.metadata.name }}
{{- $spec = merge (deepCopy .) (dict "tag" (.version | default $spec.tag)) $spec }}
{{- end }}
{{- end }}
---
apiVersion: {{ $object.apiVersion }}
kind: {{ $object.kind }}
metadata:
  name: {{ $object.metadata.name }}
  {{- include "valkey-operator.metadata" (list $ (dict "annotations" $annotations)) }}
spec: {{- toYaml $spec | nindent 2 }}
{{- end }}
{{- end }}
