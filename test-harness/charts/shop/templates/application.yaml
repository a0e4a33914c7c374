apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    app.kubernetes.io/name: {{ .Chart.Name }}
    app.kubernetes.io/instance: {{ .Release.Name }}
  ports: [{name: http, port: 80, targetPort: 8080}]
---
# The application counts orders, and logs each answer. A line with LOST says that the count has gone back.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ .Chart.Name }}
      app.kubernetes.io/instance: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ .Chart.Name }}
        app.kubernetes.io/instance: {{ .Release.Name }}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: shop
          image: {{ .Values.image }}
          command:
            - sh
            - -c
            - |
              echo "database $DATABASE_URL"
              last=0
              while true; do
                answer=$(valkey-cli --no-auth-warning -u "$VALKEY_URL" -t 1 incr orders 2>&1)
                case $answer in
                  '' | *[!0-9]*) echo "failed: $answer" ;;
                  *)
                    [ "$answer" -gt "$last" ] || echo "LOST: the count was $last before"
                    echo "order $answer"
                    last=$answer
                    ;;
                esac
                sleep 1
              done
          env:
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef: {name: {{ .Release.Name }}-app, key: uri}
            - name: VALKEY_URL
              valueFrom:
                secretKeyRef: {name: {{ .Release.Name }}-valkey, key: uri}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
