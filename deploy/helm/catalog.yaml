# What an administrator installs once, so that a team needs only a ValkeyCluster: the newest patch releases of Valkey, a default
# ValkeyConfig, and the roles. Apply it after the CRDs. An upgrade of the operator does not apply it.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyImage
metadata:
  name: valkey-9.1
spec:
  repository: docker.io/valkey/valkey
  tag: "9.1.2"
  version: "9.1.2"
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyImage
metadata:
  name: valkey-8.1
spec:
  repository: docker.io/valkey/valkey
  tag: "8.1.9"
  version: "8.1.9"
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyConfig
metadata:
  name: default
  annotations:
    valkey.gomomento.com/default: "true"
spec:
  imageRef: valkey-9.1
  resources:
    cpu: 500m
    memory: 256Mi
  # What a ValkeyCluster may set in its own spec.resources and spec.valkey.
  overrides:
    maxCpu: 4
    maxMemory: 32Gi
    directives:
      - activedefrag
      - client-output-buffer-limit
      - databases
      - hash-max-listpack-entries
      - hash-max-listpack-value
      - hz
      - io-threads
      - latency-monitor-threshold
      - lazyfree-lazy-eviction
      - lazyfree-lazy-expire
      - lazyfree-lazy-server-del
      - lazyfree-lazy-user-del
      - lazyfree-lazy-user-flush
      - lfu-decay-time
      - lfu-log-factor
      - list-max-listpack-size
      - loglevel
      - lua-time-limit
      - maxclients
      - maxmemory
      - maxmemory-clients
      - maxmemory-policy
      - maxmemory-samples
      - min-replicas-max-lag
      - min-replicas-to-write
      - notify-keyspace-events
      - proto-max-bulk-len
      - repl-backlog-size
      - set-max-intset-entries
      - slowlog-log-slower-than
      - slowlog-max-len
      - stream-node-max-bytes
      - stream-node-max-entries
      - tcp-keepalive
      - timeout
      - zset-max-listpack-entries
      - zset-max-listpack-value
---
# The same with Valkey 8, for configRef: valkey-8.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyConfig
metadata:
  name: valkey-8
spec:
  baseRef: default
  imageRef: valkey-8.1
---
# The rights that spec.password gives to the user default, for further users. The category admin has the commands that change
# roles, slots, users and directives, that fork or end the server, and that show the password of the replicas.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: application
spec:
  categories:
    - {name: all, access: allow}
    - {name: admin, access: deny}
  commands:
    - {name: script|debug, access: deny}
    - {name: client|list, access: allow}
    - {name: client|unblock, access: allow}
    - {name: lastsave, access: allow}
    - {name: latency, access: allow}
    - {name: module|list, access: allow}
    - {name: monitor, access: allow}
    - {name: role, access: allow}
    - {name: slowlog, access: allow}
---
# Permissions that users can refer to. The categories are applied first, then the commands, each in the given order.
# docs/user/role-commands.txt lists every command that each role allows.
#
# Key patterns don't limit commands without keys, so reader and writer leave those out. The category keyspace has several, and
# Valkey 8 refuses a rule that names CLUSTERSCAN. So the whole category is denied, and its commands with keys are allowed again.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: reader
spec:
  categories:
    - {name: read, access: allow}
    - {name: connection, access: allow}
    - {name: keyspace, access: deny}
    - {name: scripting, access: deny}
    - {name: dangerous, access: deny}
  commands:
    - {name: dump, access: allow}
    - {name: exists, access: allow}
    - {name: expiretime, access: allow}
    - {name: object, access: allow}
    - {name: pexpiretime, access: allow}
    - {name: pttl, access: allow}
    - {name: touch, access: allow}
    - {name: ttl, access: allow}
    - {name: type, access: allow}
    - {name: client|tracking, access: deny}
    - {name: lolwut, access: deny}
---
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: writer
spec:
  categories:
    - {name: read, access: allow}
    - {name: write, access: allow}
    - {name: pubsub, access: allow}
    - {name: transaction, access: allow}
    - {name: connection, access: allow}
    - {name: keyspace, access: deny}
    - {name: scripting, access: deny}
    - {name: dangerous, access: deny}
  commands:
    - {name: copy, access: allow}
    - {name: del, access: allow}
    - {name: dump, access: allow}
    - {name: exists, access: allow}
    - {name: expire, access: allow}
    - {name: expireat, access: allow}
    - {name: expiretime, access: allow}
    - {name: move, access: allow}
    - {name: object, access: allow}
    - {name: persist, access: allow}
    - {name: pexpire, access: allow}
    - {name: pexpireat, access: allow}
    - {name: pexpiretime, access: allow}
    - {name: pttl, access: allow}
    - {name: rename, access: allow}
    - {name: renamenx, access: allow}
    - {name: touch, access: allow}
    - {name: ttl, access: allow}
    - {name: type, access: allow}
    - {name: unlink, access: allow}
    # Job queues such as BullMQ need scripts. A script has only the rights of the user who runs it.
    - {name: eval, access: allow}
    - {name: eval_ro, access: allow}
    - {name: evalsha, access: allow}
    - {name: evalsha_ro, access: allow}
    - {name: script|exists, access: allow}
    - {name: script|load, access: allow}
    - {name: client|tracking, access: deny}
    - {name: lolwut, access: deny}
    - {name: pubsub, access: deny}
    # Valkey 8.1.1 checks the key of their first STORE option, and writes that of the last. Use GEOSEARCH and GEOSEARCHSTORE.
    - {name: georadius, access: deny}
    - {name: georadiusbymember, access: deny}
---
# What every cluster client needs beside its data: to connect, and to find the node of a key.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: cluster-client
spec:
  categories:
    - {name: connection, access: allow}
    - {name: dangerous, access: deny}
  commands:
    - {name: client|tracking, access: deny}
    - {name: cluster|slots, access: allow}
    - {name: cluster|shards, access: allow}
    - {name: cluster|nodes, access: allow}
    - {name: cluster|info, access: allow}
    - {name: cluster|myid, access: allow}
    - {name: cluster|keyslot, access: allow}
    - {name: info, access: allow}
---
# For SCAN and its kin. It shows the names of all keys and channels, whatever the user's patterns are.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: lister
spec:
  categories:
    - {name: keyspace, access: allow}
    - {name: write, access: deny}
    - {name: dangerous, access: deny}
  commands:
    - {name: pubsub, access: allow}
---
# For clients that cache values themselves. With BCAST it shows the name of every key that changes, whatever the user's patterns are.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: client-cache
spec:
  commands:
    - {name: client|tracking, access: allow}
---
# For the user with which another cluster imports this one. It can read all data, whatever its patterns are, and pause all writes.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: import-source
spec:
  commands:
    - {name: info, access: allow}
    - {name: psync, access: allow}
    - {name: replconf, access: allow}
    - {name: cluster|nodes, access: allow}
    - {name: client|pause, access: allow}
    - {name: client|unpause, access: allow}
---
# For an exporter of metrics. It reads no data. It must not get config|get, which shows the password of the replicas.
apiVersion: valkey.gomomento.com/v1alpha1
kind: ValkeyRole
metadata:
  name: exporter
spec:
  commands:
    - {name: ping, access: allow}
    - {name: info, access: allow}
    - {name: client|setname, access: allow}
    - {name: cluster|info, access: allow}
    - {name: latency|latest, access: allow}
    - {name: latency|histogram, access: allow}
    - {name: slowlog|len, access: allow}
