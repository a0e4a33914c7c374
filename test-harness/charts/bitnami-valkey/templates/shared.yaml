{{- $name := include "fullName" . }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: { {{ include "labels" . }} }
data:
  valkey-password: {{ .Values.auth.password | default (randAlphaNum 10) | b64enc }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-configuration
  labels: { {{ include "labels" . }} }
data:
  valkey.conf: |
    dir /data
    appendonly yes
    save ""
    rename-command FLUSHDB ""
    rename-command FLUSHALL ""
    {{- .Values.commonConfiguration | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-headless
  labels: { {{ include "labels" . }} }
spec:
  clusterIP: None
  selector: { {{ include "selector" . }} }
  ports:
    - {name: tcp-redis, port: 6379, targetPort: redis}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: { {{ include "labels" . }} }
spec:
  podSelector:
    matchLabels: { {{ include "selector" . }} }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: 6379}]
  egress:
    - {}
