{{/* A release whose name has the chart's name in it gets no suffix. */}}
{{- define "fullName" -}}
{{ .Release.Name }}{{ if not (contains .Chart.Name .Release.Name) }}-{{ .Chart.Name }}{{ end }}
{{- end }}

{{/* These two are entries of a flow mapping, so that a template can add further labels. */}}
{{- define "selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "labels" -}}
{{ include "selector" . }}, app.kubernetes.io/managed-by: Helm, helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}
