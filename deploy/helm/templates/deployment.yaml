{{- /* In each merge, the earlier dict wins. The operator must not run behind a service mesh, so no value turns one on. */}}
{{- $labels := merge (include "valkey-operator.podSelector" . | fromYaml)
    (dict "sidecar.istio.io/inject" "false" "istio.io/dataplane-mode" "none" "kuma.io/sidecar-injection" "disabled")
    (.Values.podLabels | default dict) (.Values.commonLabels | default dict) }}
{{- /* The operator reads its ConfigMap only when it starts, so the checksum restarts it. */}}
{{- $annotations := merge (dict "linkerd.io/inject" "disabled" "consul.hashicorp.com/connect-inject" "false")
    (dict "checksum/config" (include "valkey-operator.config" . | sha256sum))
    (.Values.podAnnotations | default dict) (.Values.commonAnnotations | default dict)
    (dict "cluster-autoscaler.kubernetes.io/safe-to-evict" "true") }}
{{- /* If its Kubernetes node is lost, the operator is replaced after about 1 min. By default, that would take 5 min longer. */}}
{{- $tolerations := .Values.tolerations | default list }}
{{- $tolerated := list }}
{{- range $tolerations }}
{{- $tolerated = append $tolerated .key }}
{{- end }}
{{- range list "node.kubernetes.io/unreachable" "node.kubernetes.io/not-ready" }}
{{- if not (has . $tolerated) }}
{{- $tolerations = append $tolerations (dict "key" . "operator" "Exists" "effect" "NoExecute" "tolerationSeconds" 15) }}
{{- end }}
{{- end -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: valkey-operator
  namespace: {{ quote .Release.Namespace }}
  {{- include "valkey-operator.metadata" (list . dict) }}
spec:
  replicas: {{ ternary .Values.replicaCount 1 (hasKey .Values "replicaCount") }}
  # The old operator stops only after the new one has run for 10 s. So it keeps running if the new image can't be pulled,
  # or crashes at start. Two operators at once are safe.
  minReadySeconds: 10
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      # As in v0.6, because a selector can't be changed.
      app: valkey-operator
  template:
    metadata:
      labels: {{- toYaml $labels | nindent 8 }}
      annotations: {{- toYaml $annotations | nindent 8 }}
    spec:
      serviceAccountName: valkey-operator
      enableServiceLinks: false
      nodeSelector: {{- merge dict (.Values.nodeSelector | default dict) (dict "kubernetes.io/os" "linux") | toYaml | nindent 8 }}
      tolerations: {{- toYaml $tolerations | nindent 8 }}
      {{- range $field := list "affinity" "topologySpreadConstraints" "priorityClassName" "imagePullSecrets" }}
      {{- with get $.Values $field }}
      {{ $field }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      {{- if not .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          # With DoNotSchedule, a full Kubernetes node counts as a place for the next pod, and an upgrade can wait for it forever.
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "valkey-operator.podSelector" . | nindent 14 }}
          # Old pods don't count during an upgrade. Otherwise both new pods could land on one Kubernetes node.
          matchLabelKeys: [pod-template-hash]
      {{- end }}
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: {{ quote .Values.image }}
          imagePullPolicy: {{ .Values.imagePullPolicy | default "IfNotPresent" }}
          {{- if .Values.largeFleet }}
          command: [/opt/java/bin/java, "@/opt/valkey-operator/large-fleet.args"]
          {{- end }}
          env:
            - name: RUST_LOG
              value: {{ quote .Values.logLevel }}
          {{- with include "valkey-operator.metricsPort" . }}
          ports:
            - name: metrics
              containerPort: {{ . }}
          {{- end }}
          {{- with .Values.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            # The Valkey client unpacks its native library here.
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
