kind: ValkeyConfig
rule: A directive's name is a name as valkey.conf knows them.
accepted:
  - spec: {valkey: {maxmemory-policy: allkeys-lru, save: "", hz: 20, client-output-buffer-limit: pubsub 32mb 8mb 60}}
    stored: {valkey: {hz: 20}}
refused:
  - spec: {valkey: {hz: 10, maxmemory policy: allkeys-lru}}
    field: ""
    because: valkey has a directive 'maxmemory policy', but the name of a directive may contain only letters, digits, '-', '_' and '.'
  - spec: {valkey: {"hz 10\nport": 1}}
    field: ""
    because: the name of a directive may contain only letters, digits, '-', '_' and '.'
