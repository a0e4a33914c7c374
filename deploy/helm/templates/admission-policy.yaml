# Refuses at kubectl apply what the schemas can't. Without it, wrong values of spec.valkey and spec.resources make clusters Invalid.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: valkeyconfigs
  {{- include "valkey-operator.metadata" (list . dict) }}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [valkey.gomomento.com], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [valkeyconfigs, valkeyclusters]}
  matchConditions:
    - {name: spec-changes, expression: oldObject == null || object.spec != oldObject.spec}
  variables:
    - {name: valkey, expression: "dyn(object.spec).?valkey.orValue(null) == null ? {} : dyn(object.spec).valkey"}
    - {name: cpu, expression: "dyn(object.spec).?resources.orValue(null) == null ? 1 : dyn(object.spec).resources.?cpu.orValue(1)"}
    # kubectl apply drops a field without a value from a new object. Only its annotation still has the field.
    - name: blank
      expression: >-
        oldObject != null || object.kind != 'ValkeyCluster' ? [] : ['mode', 'tls', 'bootstrap'].filter(name,
        object.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue('').contains('"' + name + '":null'))
    - name: misnamed
      expression: variables.valkey.filter(name, !name.matches('^[A-Za-z0-9._-]{1,128}$'))
    - name: owned
      expression: >-
        variables.valkey.filter(name, name.matches('(?i)^(daemonize|supervised|pidfile|logfile|cluster-allow-replica-migration|cluster-port|cluster-preferred-endpoint-type|replicaof|slaveof|user|requirepass|primaryauth|primaryuser|masterauth|masteruser|rename-command|include|tls-.*|cluster-announce-.*)$'))
    - name: unreadable
      expression: >-
        variables.valkey.filter(name, (type(variables.valkey[name]) == list ? variables.valkey[name] : [variables.valkey[name]])
        .exists(value, value == null || type(value) == map || type(value) == list || string(value).size() > 1024
        || string(value).trim().matches('[\\x00-\\x1f\\x7f-\\x9f]')))
  validations:
    - expression: variables.blank == []
      messageExpression: >-
        "spec." + variables.blank[0] + " has no value, and cannot be set after the cluster was created; remove the line, or write "
        + {"mode": "mode: Standalone or mode: Cluster", "tls": "tls: {secretRef: NAME}",
        "bootstrap": "bootstrap: {restore: {backupRef: NAME}}"}[variables.blank[0]]
    - expression: variables.misnamed == []
      messageExpression: >-
        "spec.valkey has a directive '" + variables.misnamed.join("', '").replace("\n", "?")
        + "', but the name of a directive may contain only letters, digits, '-', '_' and '.', as in hz: 20"
    - expression: variables.owned == []
      messageExpression: >-
        "spec.valkey sets '" + variables.owned.join("', '")
        + "', but only the operator may set it; passwords and rights belong in acl, certificates in tls"
    - expression: variables.unreadable == []
      messageExpression: >-
        "spec.valkey sets '" + variables.unreadable.join("', '")
        + "', but a value must be one line of up to 1024 characters, or a list of them, as in save: [900 1, 300 10]"
    - expression: >-
        type(variables.cpu) != map && type(variables.cpu) != list && isQuantity(string(variables.cpu))
        && !quantity(string(variables.cpu)).isLessThan(quantity('1m')) && !quantity(string(variables.cpu)).isGreaterThan(quantity('4096'))
      messageExpression: >-
        "spec.resources.cpu is '" + string(variables.cpu) + "', allowed is a quantity from 1m to 4096, such as 500m or 2"
      message: spec.resources.cpu must be a quantity from 1m to 4096, such as 500m or 2
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: valkeyconfigs
  {{- include "valkey-operator.metadata" (list . dict) }}
spec:
  policyName: valkeyconfigs
  validationActions: [Deny]
