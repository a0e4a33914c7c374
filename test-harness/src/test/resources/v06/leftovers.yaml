# Objects with finalizers that only v0.9 would remove.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyMeteringRecord
metadata: {name: shop-1, namespace: valkey-operator, finalizers: [valkey.gomomento.com/metering]}
spec: {gbHours: 17}
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyMeteringRecord
metadata: {name: shop-2, namespace: valkey-operator, finalizers: [valkey.gomomento.com/metering]}
spec: {gbHours: 42}
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyImage
metadata: {name: left-behind, finalizers: [valkey.gomomento.com/in-use]}
spec: {repository: docker.io/valkey/valkey, tag: 9.1.2, version: 9.1.2}
