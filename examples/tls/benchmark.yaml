# Runs valkey-benchmark against the cluster of cluster.yaml. Like any client, it needs only the CA and the password.
apiVersion: batch/v1
kind: Job
metadata:
  name: secure-benchmark
  namespace: default
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: benchmark
          image: docker.io/valkey/valkey:9.1.2
          command: [valkey-benchmark, -h, secure.default.svc.cluster.local, --cluster, --tls, --cacert, /tls/ca.crt]
          args: [-a, $(PASSWORD), -t, "set,get", -n, "10000", --csv]
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef: {name: secure-app, key: password}
          volumeMounts:
            - {name: ca, mountPath: /tls}
      volumes:
        - name: ca
          secret:
            secretName: secure-tls
            items:
              - {key: ca.crt, path: ca.crt}
