apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyNode
metadata: {name: $NAME, ownerReferences: [$OWNER], finalizers: [valkey.gomomento.com/node-cleanup]}
spec: {clusterName: shop, image: "docker.io/valkey/valkey:9.1.2", shardIndex: 0, lifecycle: Active}
