kind: ValkeyConfig
rule: A directive's value is one line of text, a number, a boolean, or a list of these.
accepted:
  - spec: {valkey: {save: 900 1 300 10, notify-keyspace-events: KEA, maxmemory: 100mb, proc-title-template: "{title} é"}}
  - spec: {valkey: {hz: -20, appendonly: true, save: [900, 1], latency-tracking-info-percentiles: 99.9}}
refused:
  - spec: {valkey: {save: "900 1\nport 1"}}
    field: ""
    because: valkey sets 'save', but a value must be one line
  - spec: {valkey: {save: "900 1\rport 1"}}
    field: ""
    because: valkey sets 'save', but a value must be one line
  - spec: {valkey: {hz: 10, save: "a\tb"}}
    field: ""
    because: valkey sets 'save', but a value must be one line
  - spec: {valkey: {save: "a\x7Fb"}}
    field: ""
    because: valkey sets 'save', but a value must be one line
  - spec: {valkey: {save: {900: 1}}}
    field: ""
    because: valkey sets 'save', but a value must be one line
