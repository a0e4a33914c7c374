# A pod that connects to the cluster shop-valkey of the quickstart. docs/user/CLIENTS.md explains it.
apiVersion: v1
kind: Pod
metadata:
  name: app
  namespace: default
spec:
  restartPolicy: Never
  containers:
    - name: app
      image: docker.io/valkey/valkey:9.1.2 # Replace the image and the command with your own.
      command: [sh, -c, 'REDISCLI_AUTH=`cat $VALKEY_LOGIN/password` valkey-cli -c -u $VALKEY_URL set app:greeting hello']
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
