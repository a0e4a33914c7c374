# An application for the release shop of the stand-in for Bitnami's chart. It counts orders, and logs each answer.
# A line with LOST says that the count has gone back, so an acknowledged write is missing.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: storefront
spec:
  selector:
    matchLabels: {app: storefront}
  template:
    metadata:
      labels: {app: storefront}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: storefront
          image: docker.io/valkey/valkey:8.1.1
          command:
            - sh
            - -c
            - |
              export REDISCLI_AUTH="$VALKEY_PASSWORD"
              last=0
              while true; do
                answer=$(valkey-cli -h "$VALKEY_HOST" -t 1 incr orders 2>&1)
                case $answer in
                  '' | *[!0-9]*) echo "failed: $answer" ;;
                  *)
                    [ "$answer" -gt "$last" ] || echo "LOST: the count was $last before"
                    echo "order $answer"
                    last=$answer
                    ;;
                esac
                sleep 0.5
              done
          env:
            - name: VALKEY_HOST
              value: shop-valkey-primary
            - name: VALKEY_PASSWORD
              valueFrom:
                secretKeyRef: {name: shop-valkey, key: valkey-password}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
