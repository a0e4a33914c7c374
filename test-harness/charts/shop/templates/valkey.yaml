apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyCluster
metadata:
  name: {{ .Release.Name }}
spec:
  mode: Standalone
  {{- with .Values.valkey.config }}
  configRef: {{ . }}
  {{- end }}
  storage: {size: 256Mi, fsync: Always}
  password:
    secretRef: {name: {{ .Values.valkey.passwordSecret }}}
    secret: {name: {{ .Release.Name }}-valkey}
  podAnnotations: {{- toYaml .Values.valkey.podAnnotations | nindent 4 }}
  podLabels: {{- toYaml .Values.valkey.podLabels | nindent 4 }}
  placement:
    tolerations: {{- toYaml .Values.valkey.tolerations | nindent 6 }}
