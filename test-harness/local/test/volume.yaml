# A server with a claim of the default StorageClass, behind a Service that has an address of its own.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: kept, namespace: default}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: v1
kind: Service
metadata: {name: kept, namespace: default}
spec:
  selector: {app: kept}
  ports: [{name: valkey, port: 6379}]
---
apiVersion: v1
kind: Pod
metadata: {name: kept, namespace: default, labels: {app: kept}}
spec:
  securityContext: {runAsNonRoot: true, runAsUser: 999, fsGroup: 999}
  containers:
  - name: valkey
    image: docker.io/valkey/valkey:8.1.1
    command: [valkey-server, --protected-mode, "no", --dir, /data]
    readinessProbe: {tcpSocket: {port: 6379}, periodSeconds: 1}
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: kept}}]
