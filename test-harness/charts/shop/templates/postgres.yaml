# It stands for the Secret that CloudNativePG writes for a Postgres with the release's name.
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-app
stringData:
  uri: postgresql://app@{{ .Release.Name }}-rw:5432/app
