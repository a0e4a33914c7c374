kind: ValkeyConfig
rule: Resources are quantities above nothing, given as text or as a number.
accepted:
  - spec: {resources: {cpu: 500m, memory: 1Gi}}
  - spec: {resources: {cpu: 2, memory: 1073741824}}
  - spec: {resources: {cpu: 0.1, memory: 16Mi}}
  - spec: {resources: {memory: "129e6"}}
refused:
  - spec: {resources: {cpu: 100u}}
    field: ""
    because: cpu is '100u', allowed is a quantity from 1m to 4096, such as 500m or 2
  - spec: {resources: {cpu: 0}}
    field: ""
    because: cpu is '0', allowed is a quantity from 1m to 4096, such as 500m or 2
  - spec: {resources: {cpu: -1}}
    field: ""
    because: cpu is '-1', allowed is a quantity from 1m to 4096, such as 500m or 2
  - spec: {resources: {cpu: two}}
    field: ""
    because: cpu is 'two', allowed is a quantity from 1m to 4096, such as 500m or 2
  - spec: {resources: {memory: 512m}}
    field: spec.resources.memory
    because: memory is '512m', allowed is a quantity of 16Mi or more, such as 512Mi or 4Gi
  - spec: {resources: {memory: 1gb}}
    field: spec.resources.memory
    because: memory is '1gb', allowed is a quantity of 16Mi or more, such as 512Mi or 4Gi
  - spec: {resources: {memory: 16777215}}
    field: spec.resources.memory
    because: memory is '16777215', allowed is a quantity of 16Mi or more, such as 512Mi or 4Gi
  - spec: {resources: {memory: true}}
    field: spec.resources.memory
    because: must be of type integer,string
