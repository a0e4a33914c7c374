# Clusters can only run registered images. The version is that of the valkey-server in the image.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyImage
metadata:
  name: valkey-9-1
spec:
  repository: docker.io/valkey/valkey
  tag: "9.1.2"
  version: "9.1.2"
