{{- $name := include "fullName" . }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-auth
  labels: { {{ include "labels" . }} }
data:
  default-password: {{ .Values.auth.aclUsers.default.password | default (randAlphaNum 10) | b64enc }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: { {{ include "labels" . }}, app.kubernetes.io/component: primary }
spec:
  selector: { {{ include "selector" . }} }
  ports:
    - {name: tcp, port: 6379, targetPort: tcp}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: { {{ include "labels" . }} }
spec:
  selector:
    matchLabels: { {{ include "selector" . }} }
  template:
    metadata:
      labels: { {{ include "selector" . }} }
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: {{ $name }}
          image: docker.io/valkey/valkey:{{ .Values.image.tag }}
          command: [valkey-server, --dir, /data, --requirepass, $(VALKEY_PASSWORD)]
          env:
            - name: VALKEY_PASSWORD
              valueFrom:
                secretKeyRef: {name: {{ $name }}-auth, key: default-password}
          ports:
            - {name: tcp, containerPort: 6379}
          readinessProbe:
            tcpSocket: {port: tcp}
            periodSeconds: 2
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: valkey-data, mountPath: /data}
      volumes:
        - name: valkey-data
          emptyDir: {}
