{{- $fullName := include "fullName" . }}
{{- $suffixes := dict "primary" "primary" }}
{{- if eq .Values.architecture "replication" }}
{{- $_ := set $suffixes "replica" "replicas" }}
{{- end }}
{{- range $component, $suffix := $suffixes }}
{{- $name := printf "%s-%s" $fullName $suffix }}
{{- $labels := printf "{%s, app.kubernetes.io/component: %s}" (include "labels" $) $component }}
{{- $selector := printf "{%s, app.kubernetes.io/component: %s}" (include "selector" $) $component }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  selector: {{ $selector }}
  ports:
    - {name: tcp-redis, port: 6379, targetPort: redis}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $fullName }}-{{ $component }}
  labels: {{ $labels }}
automountServiceAccountToken: false
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ $selector }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  replicas: {{ if eq $component "primary" }}1{{ else }}{{ $.Values.replica.replicaCount }}{{ end }}
  serviceName: {{ $fullName }}-headless
  selector:
    matchLabels: {{ $selector }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      serviceAccountName: {{ $fullName }}-{{ $component }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        runAsGroup: 1001
        fsGroup: 1001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: valkey
          image: docker.io/valkey/valkey:{{ $.Values.image.tag }}
          command:
            - valkey-server
            - /configuration/valkey.conf
            - --requirepass
            - $(VALKEY_PASSWORD)
            {{- if eq $component "replica" }}
            - --primaryauth
            - $(VALKEY_PASSWORD)
            - --replicaof
            - {{ $fullName }}-primary-0.{{ $fullName }}-headless
            - "6379"
            {{- end }}
          env:
            - name: VALKEY_PASSWORD
              valueFrom:
                secretKeyRef: {name: {{ $fullName }}, key: valkey-password}
          ports:
            - {name: redis, containerPort: 6379}
          readinessProbe:
            tcpSocket: {port: redis}
            periodSeconds: 2
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: valkey-data, mountPath: /data}
            - {name: configuration, mountPath: /configuration}
      volumes:
        - name: configuration
          configMap: {name: {{ $fullName }}-configuration}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: valkey-data
        labels: {{ $selector }}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
{{- end }}
