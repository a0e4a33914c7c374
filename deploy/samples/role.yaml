# Permissions that users can refer to. The categories are applied first, then the commands, each in the given order.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: reader
spec:
  categories:
    - name: read
      access: allow
    - name: connection
      access: allow
    - name: dangerous
      access: deny
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: writer
spec:
  categories:
    - name: read
      access: allow
    - name: write
      access: allow
    - name: pubsub
      access: allow
    - name: transaction
      access: allow
    - name: connection
      access: allow
    - name: dangerous
      access: deny
  commands:
    - name: keys
      access: deny
---
# What every cluster client needs beside its data: to connect, and to find the node of a key.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: cluster-client
spec:
  categories:
    - name: connection
      access: allow
    - name: dangerous
      access: deny
  commands:
    - name: cluster|slots
      access: allow
    - name: cluster|shards
      access: allow
    - name: cluster|nodes
      access: allow
    - name: cluster|info
      access: allow
    - name: cluster|myid
      access: allow
    - name: cluster|keyslot
      access: allow
    - name: info
      access: allow
---
# For an exporter of metrics. It reads no data. It must not get config|get, which shows the password of the replicas.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: exporter
spec:
  commands:
    - name: ping
      access: allow
    - name: info
      access: allow
    - name: client|setname
      access: allow
    - name: cluster|info
      access: allow
    - name: latency|latest
      access: allow
    - name: latency|histogram
      access: allow
    - name: slowlog|len
      access: allow
