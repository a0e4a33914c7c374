kind: ValkeyConfig
rule: The operator keeps for itself where the server listens, stores and logs, and how members find and trust each other.
accepted:
  - spec: {valkey: {cluster-node-timeout: 3000, cluster-require-full-coverage: "yes", loglevel: verbose, io-threads: 2, tlsx: 1, portal: 1, userx: 1}}
  - spec: {valkey: {port: "6379", dir: /var/lib/valkey, bind: 0.0.0.0}} # overridden, as in v0.6
refused:
  - spec: {valkey: {tls-port: "1"}}
    field: ""
    because: valkey sets 'tls-port', but only the operator may set it
  - spec: {valkey: {daemonize: "1"}}
    field: ""
    because: valkey sets 'daemonize', but only the operator may set it
  - spec: {valkey: {supervised: "1"}}
    field: ""
    because: valkey sets 'supervised', but only the operator may set it
  - spec: {valkey: {pidfile: "1"}}
    field: ""
    because: valkey sets 'pidfile', but only the operator may set it
  - spec: {valkey: {logfile: "1"}}
    field: ""
    because: valkey sets 'logfile', but only the operator may set it
  - spec: {valkey: {cluster-port: "1"}}
    field: ""
    because: valkey sets 'cluster-port', but only the operator may set it
  - spec: {valkey: {cluster-allow-replica-migration: "1"}}
    field: ""
    because: valkey sets 'cluster-allow-replica-migration', but only the operator may set it
  - spec: {valkey: {cluster-preferred-endpoint-type: "1"}}
    field: ""
    because: valkey sets 'cluster-preferred-endpoint-type', but only the operator may set it
  - spec: {valkey: {cluster-announce-ip: "1"}}
    field: ""
    because: valkey sets 'cluster-announce-ip', but only the operator may set it
  - spec: {valkey: {cluster-announce-hostname: "1"}}
    field: ""
    because: valkey sets 'cluster-announce-hostname', but only the operator may set it
  - spec: {valkey: {replicaof: "1"}}
    field: ""
    because: valkey sets 'replicaof', but only the operator may set it
  - spec: {valkey: {slaveof: "1"}}
    field: ""
    because: valkey sets 'slaveof', but only the operator may set it
  - spec: {valkey: {user: "1"}}
    field: ""
    because: valkey sets 'user', but only the operator may set it
  - spec: {valkey: {requirepass: "1"}}
    field: ""
    because: valkey sets 'requirepass', but only the operator may set it
  - spec: {valkey: {primaryuser: "1"}}
    field: ""
    because: valkey sets 'primaryuser', but only the operator may set it
  - spec: {valkey: {primaryauth: "1"}}
    field: ""
    because: valkey sets 'primaryauth', but only the operator may set it
  - spec: {valkey: {masteruser: "1"}}
    field: ""
    because: valkey sets 'masteruser', but only the operator may set it
  - spec: {valkey: {masterauth: "1"}}
    field: ""
    because: valkey sets 'masterauth', but only the operator may set it
  - spec: {valkey: {rename-command: "1"}}
    field: ""
    because: valkey sets 'rename-command', but only the operator may set it
  - spec: {valkey: {include: "1"}}
    field: ""
    because: valkey sets 'include', but only the operator may set it
  - spec: {valkey: {tls-cert-file: "1"}}
    field: ""
    because: valkey sets 'tls-cert-file', but only the operator may set it
  - spec: {valkey: {tls-auth-clients: "1"}}
    field: ""
    because: valkey sets 'tls-auth-clients', but only the operator may set it
  - spec: {valkey: {Tls-Port: "1"}}
    field: ""
    because: valkey sets 'Tls-Port', but only the operator may set it
