# What v0.6 keeps for a cluster, after its public manual. AdoptionIT fills in the words with a dollar sign.
apiVersion: v1
kind: Service
metadata: {name: shop, ownerReferences: [$OWNER]}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/instance: shop}
  ports: [{name: valkey, port: 6379}, {name: valkey-bus, port: 16379}]
---
apiVersion: v1
kind: Secret
metadata: {name: shop-operator-auth, ownerReferences: [$OWNER]}
stringData: {operator-password: old-operator, repl-password: old-replication}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: shop-acl, ownerReferences: [$OWNER]}
data:
  users.acl: |
    user default off
    user app on >of-the-app ~* &* +@all
    user _momento_operator on >old-operator +cluster +acl|load +ping +info +config|set
    user _momento_repl on >old-replication +psync +replconf +ping +cluster|syncslots
