apiVersion: v1
kind: Pod
metadata:
  name: $NAME
  ownerReferences: [$OWNER]
  labels: {app.kubernetes.io/name: valkey, app.kubernetes.io/instance: shop, valkey.gomomento.com/shard-index: "0"}
spec:
  restartPolicy: Never
  hostname: $NAME
  subdomain: shop
  volumes:
    - {name: acl, configMap: {name: shop-acl}}
    - {name: tls, secret: {secretName: shop-tls}}
  containers:
    - name: valkey
      image: docker.io/valkey/valkey:9.1.2
      command: [valkey-server, --dir, /tmp, --cluster-enabled, "yes", --cluster-node-timeout, "5000", --protected-mode, "no",
                --repl-diskless-sync-delay, "0", --aclfile, /acl/users.acl,
                --primaryuser, _momento_repl, --primaryauth, old-replication,
                --port, "0", --tls-port, "6379", --tls-cluster, "yes", --tls-replication, "yes", --tls-auth-clients, "no",
                --tls-cert-file, /tls/tls.crt, --tls-key-file, /tls/tls.key, --tls-ca-cert-file, /tls/ca.crt,
                --cluster-preferred-endpoint-type, hostname, --cluster-announce-hostname, $NAME.$HOST]
      resources: {limits: {cpu: 100m, memory: 96Mi}}
      volumeMounts: [{name: acl, mountPath: /acl}, {name: tls, mountPath: /tls}]
