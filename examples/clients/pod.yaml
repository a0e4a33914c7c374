# A pod that connects to the cluster shop-valkey of the quickstart. docs/user/CLIENTS.md explains it.
apiVersion: v1
kind: Pod
metadata:
  name: app
  namespace: default
  labels: {valkey-client: shop-valkey} # The sample NetworkPolicies admit only such clients.
spec:
  restartPolicy: Never
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: app
      image: docker.io/valkey/valkey:9.1.2 # Replace the image and the command with your own.
      command: [sh, -c, 'REDISCLI_AUTH=`cat $VALKEY_LOGIN/password` valkey-cli -c -u $VALKEY_URL --cacert $VALKEY_CA set app:greeting hello']
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      resources: {requests: {cpu: 100m, memory: 32Mi}}
      envFrom:
        - configMapRef: {name: shop-valkey-connection}
      env:
        - name: VALKEY_CA           # This file exists only if the cluster has TLS.
          value: /etc/valkey/ca.crt
        - name: VALKEY_LOGIN        # This folder has the files username and password.
          value: /etc/valkey-login
      volumeMounts:
        - {name: valkey, mountPath: /etc/valkey, readOnly: true}
        - {name: login, mountPath: /etc/valkey-login, readOnly: true}
  volumes:
    - name: valkey
      configMap: {name: shop-valkey-connection}
    - name: login
      secret: {secretName: shop-valkey-app}
