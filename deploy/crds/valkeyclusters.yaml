apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: valkeyclusters.valkey.gomomento.com
  labels:
    app.kubernetes.io/part-of: valkey-operator
spec:
  group: valkey.gomomento.com
  scope: Namespaced
  names:
    kind: ValkeyCluster
    listKind: ValkeyClusterList
    plural: valkeyclusters
    singular: valkeycluster
    shortNames: [vkc]
    categories: [valkey]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.shards
          statusReplicasPath: .status.shards
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - {name: State, type: string, jsonPath: .status.state}
        - {name: Shards, type: integer, jsonPath: .spec.shards}
        - {name: Replicas, type: integer, jsonPath: .spec.replicasPerShard}
        - {name: Ready, type: string, jsonPath: .status.ready}
        - {name: Version, type: string, jsonPath: .status.version}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: Desired Shards, type: integer, jsonPath: .status.autoscaling.desiredShards}
        - {name: Config, type: string, jsonPath: .spec.configRef, priority: 1}
        - {name: Message, type: string, jsonPath: .status.message, priority: 1}
      schema:
        openAPIV3Schema:
          type: object
          description: A Valkey cluster. The user writes spec, the operator writes status.
          required: [spec]
          x-kubernetes-validations:
            # Pods are named {cluster}-{5 hex digits}, and their names are also DNS labels with at most 63 characters. The
            # name of a Service must begin with a letter.
            - rule: self.metadata.name.size() <= 57 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
              messageExpression: >-
                'metadata.name is \'' + self.metadata.name
                + '\', but it may have at most 57 lower-case letters, digits and \'-\', must start with a letter and must not end with \'-\''
              message: metadata.name may have at most 57 lower-case letters, digits and '-', must start with a letter and must not end with '-'
            - rule: >-
                self.metadata.name.size() <= 54 || !has(self.spec.external) && (!has(self.spec.mode) || self.spec.mode == 'Cluster')
              message: with mode Standalone or with external, metadata.name may have at most 54 characters, because the names of Services begin with it
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              x-kubernetes-validations:
                - rule: has(self.tls) == has(oldSelf.tls)
                  fieldPath: .tls
                  messageExpression: >-
                    has(oldSelf.tls)
                    ? 'tls cannot be removed after the cluster was created; only its secretRef can be changed, and what is asked of clients'
                    + ' and which CAs count. To turn TLS off, copy this cluster into a new one with spec.bootstrap.import (docs/user/TLS_SWITCH.md)'
                    : 'tls cannot be added after the cluster was created; create a new cluster with tls'
                    + ' and spec.bootstrap.import, which copies this one while it serves (docs/user/TLS_SWITCH.md)'
                  message: tls cannot be added or removed after the cluster was created
                - rule: '!has(self.hibernate) || !self.hibernate || has(self.storage)'
                  fieldPath: .hibernate
                  message: hibernate may be true only with storage, because the cluster would lose its data; add storage, or remove hibernate
                - rule: self.shards * (1 + self.replicasPerShard) <= 500
                  messageExpression: >-
                    'shards %d and replicasPerShard %d make %d pods, but a cluster may have at most 500'.format(
                    [self.shards, self.replicasPerShard, self.shards * (1 + self.replicasPerShard)])
                  message: a cluster may have at most 500 pods, counted as shards * (1 + replicasPerShard)
                - rule: "(has(self.mode) ? self.mode : 'Cluster') == (has(oldSelf.mode) ? oldSelf.mode : 'Cluster')"
                  fieldPath: .mode
                  message: mode cannot be changed after the cluster was created; create a new cluster
                - rule: "!has(self.mode) || self.mode == 'Cluster' || self.shards == 1"
                  fieldPath: .shards
                  messageExpression: "'shards is %d, allowed is only 1 with mode Standalone'.format([self.shards])"
                  message: shards must be 1 with mode Standalone
                - rule: "!has(self.mode) || self.mode == 'Cluster' || !has(self.autoscaling)"
                  fieldPath: .autoscaling
                  message: autoscaling is allowed only with mode Cluster, because it changes the number of shards
                - rule: "!has(self.mode) || self.mode == 'Cluster' || !has(self.external)"
                  fieldPath: .external
                  message: external is allowed only with mode Cluster; set service.type to reach a standalone cluster from outside
                - rule: "!has(self.service) || has(self.mode) && self.mode == 'Standalone'"
                  fieldPath: .service
                  message: service is allowed only with mode Standalone; set external to reach a sharded cluster from outside
                - rule: "!has(self.bootstrap) || has(oldSelf.bootstrap)"
                  fieldPath: .bootstrap
                  message: bootstrap cannot be added after the cluster was created; create a new cluster with bootstrap
                - rule: "!has(self.backup) || !has(self.backup.continuous) || !self.backup.continuous || self.replicasPerShard > 0"
                  fieldPath: .replicasPerShard
                  message: replicasPerShard is 0, allowed with backup.continuous is 1 or more, because the journal follows a replica
                - rule: >-
                    !oldSelf.?bootstrap.?restore.?follow.orValue(false) || self.?bootstrap.?restore.?follow.hasValue()
                  fieldPath: .bootstrap
                  message: follow cannot be removed from a standby; to promote it, set bootstrap.restore.follow to false
                - rule: >-
                    !self.?bootstrap.?restore.?follow.orValue(false) || oldSelf.?bootstrap.?restore.?follow.orValue(false)
                  fieldPath: .bootstrap
                  message: follow cannot become true after the cluster was created, because a promotion cannot be undone; create a new standby
                - rule: "!has(self.password) || !has(self.acl) || self.acl.all(user, user.username != 'default')"
                  fieldPath: .password
                  message: password is for the user default, but acl has that user, too; remove one of them
                - rule: "!has(self.authentication) || self.authentication != 'None' || !has(self.password) && (!has(self.acl) || size(self.acl) == 0)"
                  fieldPath: .authentication
                  message: authentication cannot be None while password or acl names a user; remove authentication to close the cluster
              properties:
                configRef:
                  type: string
                  description: >-
                    Name of the ValkeyConfig with the image, resources and directives of every pod. If it is not set, the cluster takes the
                    default ValkeyConfig, and keeps it when the default changes. Up to 253 characters. Example: small
                  minLength: 1
                  maxLength: 253
                mode:
                  type: string
                  description: >-
                    Cluster divides the data among shards, and needs clients that support Valkey Cluster. Standalone is one primary
                    with its replicas behind a Service, for every client. It cannot be changed. If it is not set, it is Cluster.
                  # Otherwise Kubernetes would drop a mode without a value, and create a sharded cluster. The enum refuses it.
                  nullable: true
                  enum: [Cluster, Standalone]
                addresses:
                  type: string
                  description: >-
                    With Stable, a sharded cluster sends clients to Services that outlive its pods, replicasPerShard + 2 for each shard.
                    With Pod, it sends them to the pods, as clients need that reach pods but no Service. If it is not set, a new cluster
                    has Stable, and a running one keeps what it has. A standalone cluster always has Services.
                  enum: [Stable, Pod]
                shards:
                  type: integer
                  format: int32
                  description: >-
                    Number of shards. The data is divided among them. From 1 to 500. Default: 1. Example: 3
                  default: 1
                  minimum: 1
                  maximum: 500
                replicasPerShard:
                  type: integer
                  format: int32
                  description: >-
                    Number of replicas in each shard, in addition to its primary. From 0 to 499. Default: 1. Example: 2
                  default: 1
                  minimum: 0
                  maximum: 499
                resources:
                  type: object
                  nullable: true
                  anyOf: [{enum: ['an object, such as {memory: 1Gi}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: CPU and memory of each pod, in place of those of the ValkeyConfig. Its spec.overrides must allow them.
                  properties:
                    cpu:
                      description: Cores, from 1m to 4096, such as 500m, 0.5 or 2.
                      x-kubernetes-preserve-unknown-fields: true
                    memory:
                      description: >-
                        Bytes, such as 512Mi or 4Gi; 16Mi or more. Up to 32 characters.
                      x-kubernetes-int-or-string: true
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: >-
                            type(self) == int ? self >= 16777216
                            : isQuantity(string(self)) && quantity(string(self)).compareTo(quantity('16Mi')) >= 0
                          messageExpression: >-
                            'memory is \'' + string(self) + '\', allowed is a quantity of 16Mi or more, such as 512Mi or 4Gi'
                          message: memory must be a quantity of 16Mi or more, such as 512Mi or 4Gi
                    cpuLimit:
                      type: string
                      description: >-
                        None makes cpu a request only, so that a server may use what its Kubernetes node has to spare. A change of cpu then
                        replaces the pods. If it is not set, the ValkeyConfig decides.
                      enum: [SameAsRequest, None]
                valkey:
                  type: object
                  nullable: true
                  description: >-
                    Server directives as in valkey.conf, which win over those of the ValkeyConfig. Its spec.overrides must allow them. Up
                    to 256 entries. Example: {maxmemory-policy: allkeys-lru}
                  maxProperties: 256
                  # As in a ValkeyConfig, the ValidatingAdmissionPolicy in operator.yaml checks the values.
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                authentication:
                  type: string
                  description: >-
                    With None, everybody who can reach the cluster may run every command. With Required, a cluster without users gets a
                    generated password. If it is not set, a new cluster gets that password unless its ValkeyConfig has None, and a
                    cluster that already runs open stays open. A cluster that has users is never open.
                  enum: [Required, None]
                password:
                  type: object
                  nullable: true
                  anyOf: [{enum: ['an object, such as {} or {secretRef: {name: NAME}}']}, {not: {enum: [true, false]}}]
                  description: >-
                    Gives the user default a password and the rights of an application, as requirepass does. With {}, the operator
                    generates the password, as it does for a cluster without any user. The Secret {cluster}-app has the address, the
                    password and a URI with both. If the field is removed, the password stays.
                  properties:
                    secretRef:
                      type: object
                      anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: Takes the password from a Secret of your own. The operator follows its changes.
                      required: [name]
                      properties:
                        name:
                          type: string
                          description: >-
                            Name of a Secret in the cluster's namespace. Up to 253 characters. Example: shop-password
                          minLength: 1
                          maxLength: 253
                        key:
                          type: string
                          description: >-
                            Key of the password in the Secret. If it is not set, the key is password. Up to 253 characters.
                            Example: valkey-password
                          minLength: 1
                          maxLength: 253
                    secret:
                      type: object
                      nullable: true
                      anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: Shapes the Secret that the operator writes for applications.
                      properties:
                        name:
                          type: string
                          description: >-
                            Name of the Secret. If it is not set, the name is {cluster}-app. After a change, the operator writes the new
                            Secret with the same password, and then deletes the old one. Up to 253 characters. Example: shop-cache
                          maxLength: 253
                          pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$
                        labels:
                          type: object
                          nullable: true
                          description: >-
                            Labels of this Secret alone. They come before commonLabels. Up to 32 entries. Example: {team: shop}
                          maxProperties: 32
                          additionalProperties:
                            type: string
                            maxLength: 63
                            pattern: ^([A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?)?$
                          x-kubernetes-validations:
                            - rule: "!self.exists(name, name.matches('^(valkey[.]gomomento[.]com/.*|app[.]kubernetes[.]io/(name|instance|managed-by)|kubernetes[.]io/service-name|endpointslice[.]kubernetes[.]io/managed-by)$'))"
                              messageExpression: >-
                                'labels has \'' + self.filter(name, name.matches('^(valkey[.]gomomento[.]com/.*|app[.]kubernetes[.]io/(name|instance|managed-by)|kubernetes[.]io/service-name|endpointslice[.]kubernetes[.]io/managed-by)$'))[0]
                                + '\', which is reserved for the operator'
                              message: labels has a name that is reserved for the operator
                            - rule: "!self.exists(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))"
                              messageExpression: >-
                                'labels has \'' + self.filter(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))[0]
                                + '\', allowed is a name such as team or example.com/team'
                              message: labels may only have names such as team or example.com/team
                        annotations:
                          type: object
                          nullable: true
                          description: >-
                            Annotations of this Secret alone, such as those of a tool that copies it to other namespaces. They come before
                            commonAnnotations. Up to 32 entries. Example: {reflector.v1.k8s.emberstack.com/reflection-allowed: "true"}
                          maxProperties: 32
                          additionalProperties:
                            type: string
                            maxLength: 4096
                          x-kubernetes-validations:
                            - rule: "!self.exists(name, name.matches('^(valkey[.]gomomento[.]com/.*|app[.]kubernetes[.]io/(name|instance|managed-by)|kubernetes[.]io/service-name|endpointslice[.]kubernetes[.]io/managed-by)$'))"
                              messageExpression: >-
                                'annotations has \'' + self.filter(name, name.matches('^(valkey[.]gomomento[.]com/.*|app[.]kubernetes[.]io/(name|instance|managed-by)|kubernetes[.]io/service-name|endpointslice[.]kubernetes[.]io/managed-by)$'))[0]
                                + '\', which is reserved for the operator'
                              message: annotations has a name that is reserved for the operator
                            - rule: "!self.exists(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))"
                              messageExpression: >-
                                'annotations has \'' + self.filter(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))[0]
                                + '\', allowed is a name such as team or example.com/team'
                              message: annotations may only have names such as team or example.com/team
                    gracePeriodSeconds:
                      type: integer
                      description: >-
                        How long the previous password stays valid after a change. Open connections stay after that. With 0, it ends at
                        once, and all connections of the user are closed. From 0 to 2592000. Default: 3600. Example: 86400
                      minimum: 0
                      maximum: 2592000
                acl:
                  type: array
                  nullable: true
                  description: >-
                    Client users. The user named default is off unless it is listed, password is set, or the cluster had a password
                    before. Up to 256 items.
                  maxItems: 256
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [username]
                  items:
                    type: object
                    anyOf: [{enum: ['an object, such as {username: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                    required: [username]
                    x-kubernetes-validations:
                      - rule: >-
                          !has(self.noPassword) || !self.noPassword ||
                          ((!has(self.passwordHashes) || size(self.passwordHashes) == 0) &&
                          (!has(self.passwordSecretRefs) || size(self.passwordSecretRefs) == 0))
                        message: noPassword is true and the user has a password, but only one of them is allowed; remove noPassword, or passwordHashes and passwordSecretRefs
                    properties:
                      username:
                        type: string
                        description: >-
                          Name that clients log in with. Up to 128 characters. Example: shop
                        minLength: 1
                        maxLength: 128
                        x-kubernetes-validations:
                          - rule: '!(self in [''_operator'', ''_replication'', ''_operator-identity'', ''_operator-exporter'', ''_operator-backup'', ''_operator-restore'', ''_operator-import'', ''_operator-journal'', ''_operator-client-rights''])'
                            messageExpression: >-
                              'username is \'' + self + '\', but this name is reserved for the operator'
                            message: username is reserved for the operator
                          - rule: self.matches('^[!-~]+$')
                            messageExpression: >-
                              'username is \'' + self + '\', but a username may contain only visible ASCII characters and no spaces'
                            message: a username may contain only visible ASCII characters and no spaces
                      passwordHashes:
                        type: array
                        nullable: true
                        description: >-
                          SHA-256 of each valid password, as 64 hex digits. Removing one closes all connections of the user. Up to
                          16 items. Example: the output of printf %s PASSWORD | sha256sum
                        maxItems: 16
                        items:
                          type: string
                          maxLength: 128
                        # The rule is on the list and not on its items, because an error on an item quotes its text. That text
                        # may be a password that somebody forgot to hash.
                        x-kubernetes-validations:
                          - rule: self.all(hash, hash.matches('^[0-9a-fA-F]{64}$'))
                            message: each hash must be the SHA-256 of a password as 64 hex digits, such as the output of printf '%s' PASSWORD | sha256sum
                      passwordSecretRefs:
                        type: array
                        nullable: true
                        description: >-
                          Keys of Secrets in the cluster's namespace, each with a valid password. The operator follows their
                          changes. Up to 8 items.
                        maxItems: 8
                        items:
                          type: object
                          anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          required: [name]
                          properties:
                            name:
                              type: string
                              description: >-
                                Name of the Secret. Up to 253 characters. Example: shop-password
                              minLength: 1
                              maxLength: 253
                            key:
                              type: string
                              description: >-
                                Key of the password in the Secret. If it is not set, the key is password. Up to 253 characters.
                                Example: password
                              minLength: 1
                              maxLength: 253
                      secret:
                        type: object
                        nullable: true
                        anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                        description: >-
                          Gives the user a Secret of its own with the address, the password and a URI with both. It has the password of
                          the last entry of passwordSecretRefs. Without any, the operator generates one.
                        required: [name]
                        properties:
                          name:
                            type: string
                            description: >-
                              Name of the Secret. Up to 253 characters. Example: reports-valkey
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          labels:
                            type: object
                            nullable: true
                            description: >-
                              Labels of this Secret alone. They come before commonLabels. Up to 32 entries. Example: {team: shop}
                            maxProperties: 32
                            additionalProperties:
                              type: string
                              maxLength: 63
                              pattern: ^([A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?)?$
                          annotations:
                            type: object
                            nullable: true
                            description: >-
                              Annotations of this Secret alone, such as those of a tool that copies it to other namespaces. They come before
                              commonAnnotations. Up to 32 entries. Example: {reflector.v1.k8s.emberstack.com/reflection-allowed: "true"}
                            maxProperties: 32
                            additionalProperties:
                              type: string
                              maxLength: 4096
                      passwordGracePeriodSeconds:
                        type: integer
                        description: >-
                          How long a password of passwordSecretRefs stays valid after it was overwritten in its Secret. A password
                          that you remove from this list or from passwordHashes ends at once. From 0 to 2592000. If it is not set, it is
                          3600 for a user with secret, and otherwise 0. Example: 3600
                        minimum: 0
                        maximum: 2592000
                      noPassword:
                        type: boolean
                        description: >-
                          Set it to true to let everybody log in as this user. If the user is named default, clients need not log
                          in at all. It can't be combined with a password, or with a Service that is reachable from outside of
                          Kubernetes. Default: false.
                      keepConnections:
                        type: boolean
                        description: >-
                          Set it to true to leave the user's connections open when a password or noPassword is taken away. They
                          are still closed when the user is disabled, is removed or loses a permission. If it is not set, it is true for
                          a user with secret and a grace period, and otherwise false.
                      enabled:
                        type: boolean
                        description: >-
                          Set it to false to shut the user out and close its connections, without removing it from the list.
                          Default: true.
                      permissions:
                        type: array
                        nullable: true
                        description: >-
                          What the user may do. Each permission is independent of the others. Up to 32 items.
                        maxItems: 32
                        items:
                          type: object
                          anyOf: [{enum: ['an object, such as {roleRef: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          required: [roleRef]
                          properties:
                            roleRef:
                              type: string
                              description: >-
                                Name of the ValkeyRole with the allowed commands. Up to 253 characters. Example: reader
                              minLength: 1
                              maxLength: 253
                            keys:
                              type: array
                              nullable: true
                              description: >-
                                The keys that these commands may use. If the list is empty, only commands without keys work. Up to
                                64 items.
                              maxItems: 64
                              items:
                                type: object
                                anyOf: [{enum: ['an object, such as {pattern: cache:*}']}, {not: {minProperties: 1, maxProperties: 0}}]
                                required: [pattern]
                                properties:
                                  pattern:
                                    type: string
                                    description: >-
                                      Pattern for key names, such as cache:*. No spaces or control characters are allowed, and no
                                      ')' at the end. Up to 512 characters.
                                    minLength: 1
                                    maxLength: 512
                                    pattern: ^[^\p{Z}\p{Cc}]*[^\p{Z}\p{Cc})]$
                                  access:
                                    type: string
                                    description: Whether the keys may be read, written or both. If it is not set, both.
                                    enum: [read, write, readwrite]
                            channels:
                              type: array
                              nullable: true
                              description: >-
                                Patterns for the names of the Pub/Sub channels that the user may use. Up to 64 items. Example:
                                [news.*]
                              maxItems: 64
                              items:
                                type: string
                                minLength: 1
                                maxLength: 512
                                pattern: ^[^\p{Z}\p{Cc}]*[^\p{Z}\p{Cc})]$
                tls:
                  type: object
                  anyOf: [{enum: ['an object, such as {secretRef: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: >-
                    Encrypts every connection and closes the plain port. It can only be set when the cluster is created; the
                    Secret can be changed later.
                  required: [secretRef]
                  x-kubernetes-validations:
                    - rule: '!has(self.certificateUsers) || !self.certificateUsers || (has(self.clientAuth) && self.clientAuth != ''none'')'
                      message: certificateUsers is true, so clientAuth must be optional or required
                    - rule: '!has(self.caSecretRef) || !has(self.caConfigMapRef)'
                      message: tls has caSecretRef and caConfigMapRef, allowed is one of them
                  properties:
                    secretRef:
                      type: string
                      description: >-
                        Name of a Secret of type kubernetes.io/tls in the same namespace, with tls.crt, tls.key and ca.crt. It needs
                        no ca.crt if caSecretRef or caConfigMapRef is set. Up to 253 characters. Example: shop-tls
                      minLength: 1
                      maxLength: 253
                    caSecretRef:
                      type: object
                      anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: Takes the CAs from a Secret, in place of the key ca.crt of secretRef. Changes apply to running pods.
                      required: [name]
                      properties:
                        name:
                          type: string
                          description: >-
                            Name of a Secret in the same namespace. Up to 253 characters. Example: company-root
                          minLength: 1
                          maxLength: 253
                        key:
                          type: string
                          description: >-
                            The key that has the CAs as PEM. If it is not set, it is ca.crt. Up to 253 characters. Example: root.pem
                          minLength: 1
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                    caConfigMapRef:
                      type: object
                      anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: Takes the CAs from a ConfigMap, in place of the key ca.crt of secretRef. Changes apply to running pods.
                      required: [name]
                      properties:
                        name:
                          type: string
                          description: >-
                            Name of a ConfigMap in the same namespace. Up to 253 characters. Example: company-bundle
                          minLength: 1
                          maxLength: 253
                        key:
                          type: string
                          description: >-
                            The key that has the CAs as PEM. If it is not set, it is ca.crt. Up to 253 characters. Example: trust-bundle.pem
                          minLength: 1
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                    clientAuth:
                      type: string
                      description: Whether clients must show a certificate from a CA in ca.crt. If it is not set, none is asked for.
                      enum: [none, optional, required]
                    certificateUsers:
                      type: boolean
                      description: >-
                        Logs a client in as the user that the common name of its certificate names. It needs Valkey 9.0 or newer.
                        Default: false.
                service:
                  type: object
                  nullable: true
                  anyOf: [{enum: ['an object, such as {type: LoadBalancer}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: Shapes the Services {cluster}-primary and {cluster}-replicas. It is only for mode Standalone.
                  x-kubernetes-validations:
                    - rule: "!has(self.loadBalancerSourceRanges) || self.loadBalancerSourceRanges.size() == 0 || has(self.type) && self.type == 'LoadBalancer'"
                      message: loadBalancerSourceRanges is allowed only with the type LoadBalancer
                    - rule: "!has(self.loadBalancerClass) || has(self.type) && self.type == 'LoadBalancer'"
                      message: loadBalancerClass is allowed only with the type LoadBalancer
                    - rule: "has(self.type) && self.type != 'ClusterIP' || !has(self.externalTrafficPolicy) && !has(self.nodePort) && !has(self.replicasNodePort)"
                      message: externalTrafficPolicy, nodePort and replicasNodePort are allowed only with the types NodePort and LoadBalancer
                    - rule: "!has(self.replicasNodePort) || (!has(self.exposeReplicas) || self.exposeReplicas) && (!has(self.nodePort) || self.nodePort != self.replicasNodePort)"
                      message: replicasNodePort must differ from nodePort, and is not allowed if exposeReplicas is false
                  properties:
                    type:
                      type: string
                      description: >-
                        Type of both Services. If it is not set, it is ClusterIP. The other types need users with passwords.
                      enum: [ClusterIP, NodePort, LoadBalancer]
                    annotations: &serviceAnnotations
                      type: object
                      nullable: true
                      description: >-
                        Annotations for the Service, such as those that configure a load balancer. Up to 64 entries. Example:
                        {example.com/internal: "true"}
                      maxProperties: 64
                      additionalProperties:
                        type: string
                        maxLength: 4096
                      x-kubernetes-validations:
                        - rule: self.all(name, !name.startsWith('valkey.gomomento.com/'))
                          message: the prefix valkey.gomomento.com/ is reserved for the operator
                        - rule: self.all(name, name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))
                          message: annotations may only have names that Kubernetes allows, such as team or example.com/team
                    loadBalancerSourceRanges: &sourceRanges
                      type: array
                      nullable: true
                      description: >-
                        Networks from which the load balancer accepts clients. If the list is empty, it accepts all. Up to 64 items.
                        Example: [203.0.113.0/24]
                      maxItems: 64
                      items:
                        type: string
                        format: cidr
                    loadBalancerClass: &loadBalancerClass
                      type: string
                      description: >-
                        The controller that makes the load balancer. Kubernetes can't change it for a load balancer that exists. Up to
                        317 characters. Example: service.k8s.aws/nlb
                      minLength: 1
                      maxLength: 317
                      x-kubernetes-validations:
                        - rule: self.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$')
                          message: it must be a name such as service.k8s.aws/nlb
                    externalTrafficPolicy:
                      type: string
                      description: >-
                        With Local, servers see the addresses of their clients, but a failover waits for the load balancer's health checks.
                        If it is not set, it is Cluster.
                      enum: [Cluster, Local]
                    nodePort:
                      type: integer
                      description: >-
                        The node port of the primary's Service. If it is not set, Kubernetes chooses one. 1 to 65535. Example: 30379
                      minimum: 1
                      maximum: 65535
                    replicasNodePort:
                      type: integer
                      description: >-
                        The node port of the replicas' Service. If it is not set, Kubernetes chooses one. 1 to 65535. Example: 30380
                      minimum: 1
                      maximum: 65535
                    exposeReplicas:
                      type: boolean
                      description: With false, only the primary can be reached from outside, and the replicas' Service stays a ClusterIP.
                external:
                  type: object
                  anyOf: [{enum: ['an object, such as {domain: valkey.example.com}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: >-
                    Lets clients outside of Kubernetes reach a sharded cluster, through the Service {cluster}-external. It needs Valkey
                    9.0 or newer, and users with passwords.
                  required: [domain]
                  properties:
                    domain:
                      type: string
                      description: >-
                        Each pod tells clients the name {pod}.{domain}. Every name below the domain must lead to the Service, also for
                        clients inside Kubernetes. Up to 189 characters. Example: orders.example.com
                      maxLength: 189
                      x-kubernetes-validations:
                        - rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9]{0,61}[A-Za-z0-9])?[.])*[A-Za-z0-9]([-A-Za-z0-9]{0,61}[A-Za-z0-9])?[.]?$')
                          messageExpression: >-
                            'domain is \'' + self + '\', allowed is a DNS name without a wildcard, such as orders.example.com'
                          message: domain must be a DNS name without a wildcard, such as orders.example.com
                    firstPort:
                      type: integer
                      format: int32
                      description: >-
                        The port that leads to all pods. The pods get the ports after it, two for each pod. From 1 to 65533. Default: 32000.
                        Example: 7000
                      default: 32000
                      minimum: 1
                      maximum: 65533
                    announce:
                      type: boolean
                      description: >-
                        Set it to false to get the Service and its address first. The pods then keep telling clients their addresses inside
                        Kubernetes. Default: true.
                    service:
                      type: object
                      nullable: true
                      anyOf: [{enum: ['an object, such as {type: LoadBalancer}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: Shapes the Service.
                      x-kubernetes-validations:
                        - rule: "!has(self.loadBalancerSourceRanges) || self.loadBalancerSourceRanges.size() == 0 || !has(self.type) || self.type == 'LoadBalancer'"
                          message: loadBalancerSourceRanges is allowed only with the type LoadBalancer
                        - rule: "!has(self.type) || self.type == 'LoadBalancer' || !has(self.loadBalancerClass) && !has(self.nodePort)"
                          message: loadBalancerClass and nodePort are allowed only with the type LoadBalancer; with NodePort, firstPort is the first node port
                        - rule: "!has(self.externalTrafficPolicy) || !has(self.type) || self.type != 'ClusterIP'"
                          message: externalTrafficPolicy is allowed only with the types NodePort and LoadBalancer
                      properties:
                        type:
                          type: string
                          description: >-
                            Type of the Service. If it is not set, it is LoadBalancer. With NodePort, its ports are also its node ports.
                            ClusterIP is for a gateway of your own.
                          enum: [ClusterIP, NodePort, LoadBalancer]
                        annotations: *serviceAnnotations
                        loadBalancerSourceRanges: *sourceRanges
                        loadBalancerClass: *loadBalancerClass
                        externalTrafficPolicy:
                          type: string
                          description: >-
                            With Local, a Kubernetes node passes on only the ports of its own pods, so the load balancer must check each port
                            by itself. If it is not set, it is Cluster.
                          enum: [Cluster, Local]
                        nodePort:
                          type: integer
                          description: >-
                            The node port behind firstPort. Each further port gets the next number. If it is not set, Kubernetes chooses them.
                            1 to 65535. Example: 31000
                          minimum: 1
                          maximum: 65535
                placement:
                  type: object
                  nullable: true
                  anyOf: [{enum: ['an object, such as {zoneSpread: required}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: The zones and Kubernetes nodes that pods may run on.
                  properties:
                    zones:
                      type: array
                      nullable: true
                      description: >-
                        Allowed values of the label topology.kubernetes.io/zone. If the list is empty, all zones are allowed. Up to
                        64 items. Example: [eu-west-1a, eu-west-1b]
                      maxItems: 64
                      items:
                        type: string
                        minLength: 1
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: "self.matches('^([A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?)?$')"
                            message: it may have only letters and digits, with '-', '_' or '.' between them, such as eu-west-1a
                    zoneSpread:
                      type: string
                      description: >-
                        Whether the pods of a shard must run in different zones. With bestEffort, they do if possible. With
                        required, a pod stays Pending until it can. If it is not set, the operator's default applies.
                      enum: [bestEffort, required]
                    nodeSelector:
                      type: object
                      nullable: true
                      description: >-
                        Labels that a Kubernetes node must have to run pods. Up to 64 entries. Example: {pool: cache}
                      maxProperties: 64
                      additionalProperties:
                        type: string
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: "self.matches('^([A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?)?$')"
                            message: it may have only letters and digits, with '-', '_' or '.' between them, such as cache
                      x-kubernetes-validations:
                        - rule: "self.all(key, key.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))"
                          message: a key may have up to 63 letters, digits, '-', '_' and '.' after an optional DNS name and '/', such as example.com/pool
                    tolerations:
                      type: array
                      nullable: true
                      description: >-
                        Taints that pods tolerate, as in the spec of a pod. Up to 64 items.
                      maxItems: 64
                      items:
                        type: object
                        anyOf: [{enum: ['an object, such as {key: KEY, operator: Exists}']}, {not: {minProperties: 1, maxProperties: 0}}]
                        x-kubernetes-validations:
                          - rule: "has(self.key) && self.key != '' || has(self.operator) && self.operator == 'Exists'"
                            message: without a key, operator must be Exists
                          - rule: "!has(self.operator) || self.operator != 'Exists' || !has(self.value) || self.value == ''"
                            message: with the operator Exists, value must be left out
                          - rule: "!has(self.tolerationSeconds) || has(self.effect) && self.effect == 'NoExecute'"
                            message: with tolerationSeconds, effect must be NoExecute
                        properties:
                          key:
                            type: string
                            description: >-
                              Key of the taint. If it is not set, every key matches. Up to 316 characters. Example: dedicated
                            maxLength: 316
                            x-kubernetes-validations:
                              - rule: "self == '' || self.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$')"
                                message: a key may have up to 63 letters, digits, '-', '_' and '.' after an optional DNS name and '/', such as example.com/pool
                          operator:
                            type: string
                            description: How the taint is compared. Exists ignores its value.
                            enum: [Equal, Exists]
                          value:
                            type: string
                            description: >-
                              Value of the taint, for the operator Equal. Up to 63 characters. Example: cache
                            maxLength: 63
                            x-kubernetes-validations:
                              - rule: "self.matches('^([A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?)?$')"
                                message: it may have only letters and digits, with '-', '_' or '.' between them, such as cache
                          effect:
                            type: string
                            description: Effect of the taint. If it is not set, every effect matches.
                            enum: [NoSchedule, PreferNoSchedule, NoExecute]
                          tolerationSeconds:
                            type: integer
                            format: int64
                            description: >-
                              How many seconds a NoExecute taint is tolerated. If it is not set, there is no limit. Example: 300
                    affinity:
                      type: object
                      nullable: true
                      description: As in the spec of a pod, on top of what the operator asks for. A change replaces the pods.
                      properties:
                        nodeAffinity:
                          type: object
                          nullable: true
                          description: Kubernetes nodes to run on.
                          properties:
                            requiredDuringSchedulingIgnoredDuringExecution:
                              type: object
                              nullable: true
                              description: What a Kubernetes node must meet.
                              properties:
                                nodeSelectorTerms:
                                  type: array
                                  description: Up to 16 terms, of which one is enough.
                                  maxItems: 16
                                  items: &nodeTerm
                                    type: object
                                    description: Selects Kubernetes nodes.
                                    required: [matchExpressions]
                                    properties:
                                      matchExpressions: &expressions
                                        type: array
                                        description: Up to 16 requirements on labels, which must all hold.
                                        maxItems: 16
                                        items:
                                          type: object
                                          required: [key, operator]
                                          x-kubernetes-validations:
                                            - rule: (self.operator in ['In', 'NotIn']) == (has(self.values) && self.values.size() > 0)
                                              message: the operators In and NotIn must have values, and the others must have none
                                          properties:
                                            key: &labelName
                                              type: string
                                              description: Name of a label, such as kubernetes.io/hostname.
                                              pattern: '^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'
                                            operator:
                                              type: string
                                              description: How the label is compared.
                                              enum: [In, NotIn, Exists, DoesNotExist]
                                            values:
                                              type: array
                                              description: Up to 256 values of the label.
                                              maxItems: 256
                                              items: &labelValue
                                                type: string
                                                pattern: '^([A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?)?$'
                            preferredDuringSchedulingIgnoredDuringExecution:
                              type: array
                              description: Up to 16 terms that a Kubernetes node should meet.
                              maxItems: 16
                              items:
                                type: object
                                required: [weight, preference]
                                properties:
                                  weight: &weight {type: integer, description: From 1 to 100., minimum: 1, maximum: 100}
                                  preference: *nodeTerm
                        podAffinity: &podAffinity
                          type: object
                          nullable: true
                          description: Pods of this namespace to run beside (podAffinity), or away from (podAntiAffinity).
                          properties:
                            requiredDuringSchedulingIgnoredDuringExecution:
                              type: array
                              description: Up to 16 terms, which must all hold.
                              maxItems: 16
                              items: &podTerm
                                type: object
                                description: Selects pods. Kubernetes nodes with the same value of topologyKey count as one place.
                                required: [topologyKey, labelSelector]
                                properties:
                                  topologyKey: *labelName
                                  labelSelector:
                                    type: object
                                    description: The labels of these pods.
                                    properties:
                                      matchExpressions: *expressions
                                      matchLabels:
                                        type: object
                                        description: Up to 16 labels with their values.
                                        maxProperties: 16
                                        additionalProperties: *labelValue
                            preferredDuringSchedulingIgnoredDuringExecution:
                              type: array
                              description: Up to 16 terms that should hold.
                              maxItems: 16
                              items:
                                type: object
                                required: [weight, podAffinityTerm]
                                properties:
                                  weight: *weight
                                  podAffinityTerm: *podTerm
                        podAntiAffinity: *podAffinity
                livenessProbe:
                  type: object
                  x-kubernetes-map-type: atomic
                  anyOf: [{enum: ['an object, such as {failureThreshold: 360}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: >-
                    Adds a liveness probe to new pods. Set it only if an admission policy requires one. After failureThreshold
                    failures (by default one hour), the kubelet kills the server, and that pod's data is lost.
                  properties:
                    failureThreshold:
                      type: integer
                      description: >-
                        Failed probes in a row after which the kubelet kills the server. The probes are 10 s apart. It is from 30
                        to 1000000. Default: 360. Example: 8640
                      minimum: 30
                      maximum: 1000000
                      default: 360
                podAnnotations:
                  type: object
                  nullable: true
                  description: >-
                    Annotations for the pods. New and changed ones are also written to running pods. Removed ones disappear when a
                    pod is next replaced. Up to 64 entries. Example: {example.com/owner: shop}
                  maxProperties: 64
                  additionalProperties:
                    type: string
                    maxLength: 65536
                  x-kubernetes-validations:
                    - rule: self.all(name, !name.startsWith('valkey.gomomento.com/'))
                      messageExpression: >-
                        'podAnnotations has \'' + self.filter(name, name.startsWith('valkey.gomomento.com/'))[0]
                        + '\', but the prefix valkey.gomomento.com/ is reserved for the operator'
                      message: the prefix valkey.gomomento.com/ is reserved for the operator
                    - rule: self.all(name, name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))
                      messageExpression: >-
                        'podAnnotations has \'' + self.filter(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))[0]
                        + '\', but a name may have at most 63 letters, digits, \'-\', \'_\' and \'.\', after an optional DNS name and \'/\''
                      message: podAnnotations may only have names that Kubernetes allows, such as team or example.com/team
                podLabels:
                  type: object
                  nullable: true
                  description: >-
                    Labels for the pods. New and changed ones are also written to running pods. Up to 64 entries. Example: {team:
                    shop}
                  maxProperties: 64
                  additionalProperties:
                    type: string
                    maxLength: 63
                  x-kubernetes-validations:
                    - rule: self.all(name, !name.matches('^(valkey.gomomento.com/.*|app.kubernetes.io/(name|instance|managed-by))$'))
                      message: the prefix valkey.gomomento.com/ and the labels app.kubernetes.io/name, instance and managed-by are reserved for the operator
                    - rule: self.all(name, name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$') && self[name].matches('^([A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?)?$'))
                      message: names and values may have only letters and digits, with '-', '_' or '.' between them, as in example.com/team=shop
                commonLabels:
                  type: object
                  nullable: true
                  description: >-
                    Labels for every object that the operator creates for this cluster. Changes and removals reach the existing
                    objects, and replace no pod. On pods, podLabels come first. Up to 32 entries. Example: {team: shop}
                  maxProperties: 32
                  additionalProperties:
                    type: string
                    maxLength: 63
                    pattern: ^([A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?)?$
                  x-kubernetes-validations:
                    - rule: "!self.exists(name, name.matches('^(valkey[.]gomomento[.]com/.*|app[.]kubernetes[.]io/(name|instance|managed-by)|kubernetes[.]io/service-name|endpointslice[.]kubernetes[.]io/managed-by)$'))"
                      messageExpression: >-
                        'commonLabels has \'' + self.filter(name, name.matches('^(valkey[.]gomomento[.]com/.*|app[.]kubernetes[.]io/(name|instance|managed-by)|kubernetes[.]io/service-name|endpointslice[.]kubernetes[.]io/managed-by)$'))[0]
                        + '\', which is reserved for the operator'
                      message: commonLabels has a name that is reserved for the operator
                    - rule: "!self.exists(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))"
                      messageExpression: >-
                        'commonLabels has \'' + self.filter(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))[0]
                        + '\', allowed is a name such as team or example.com/team'
                      message: commonLabels may only have names such as team or example.com/team
                commonAnnotations:
                  type: object
                  nullable: true
                  description: >-
                    Annotations for every object that the operator creates for this cluster. Changes and removals reach the existing
                    objects, and replace no pod. podAnnotations and the annotations of a Service come first. Those of tools that
                    copy Secrets never reach the internal Secrets. Up to 32 entries. Example: {example.com/owner: shop}
                  maxProperties: 32
                  additionalProperties:
                    type: string
                    maxLength: 4096
                  x-kubernetes-validations:
                    - rule: "!self.exists(name, name.matches('^(valkey[.]gomomento[.]com/.*|app[.]kubernetes[.]io/(name|instance|managed-by)|kubernetes[.]io/service-name|endpointslice[.]kubernetes[.]io/managed-by)$'))"
                      messageExpression: >-
                        'commonAnnotations has \'' + self.filter(name, name.matches('^(valkey[.]gomomento[.]com/.*|app[.]kubernetes[.]io/(name|instance|managed-by)|kubernetes[.]io/service-name|endpointslice[.]kubernetes[.]io/managed-by)$'))[0]
                        + '\', which is reserved for the operator'
                      message: commonAnnotations has a name that is reserved for the operator
                    - rule: "!self.exists(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))"
                      messageExpression: >-
                        'commonAnnotations has \'' + self.filter(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))[0]
                        + '\', allowed is a name such as team or example.com/team'
                      message: commonAnnotations may only have names such as team or example.com/team
                serviceAccountName:
                  type: string
                  description: >-
                    ServiceAccount of all pods of this cluster. Its token is not mounted. A change starts a rolling update. Without it,
                    pods have the namespace's default. Up to 253 characters. Example: valkey
                  maxLength: 253
                  pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$
                securityContext:
                  type: object
                  nullable: true
                  anyOf: [{enum: ['an object, such as {runAsUser: 1000}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: >-
                    The user and the groups of the servers, and of the pods that move data or read volumes. Root is refused. A change
                    replaces the pods.
                  properties:
                    runAsUser:
                      type: integer
                      format: int64
                      description: >-
                        The user of the processes. From 1 to 2147483647. Default: 999. Example: 1001
                      minimum: 1
                      maximum: 2147483647
                    runAsGroup:
                      type: integer
                      format: int64
                      description: >-
                        The group of the processes. From 1 to 2147483647. Default: 999. Example: 1001
                      minimum: 1
                      maximum: 2147483647
                    fsGroup:
                      type: integer
                      format: int64
                      description: >-
                        The group that Kubernetes gives to the volumes. From 1 to 2147483647. Default: 999. Example: 1001
                      minimum: 1
                      maximum: 2147483647
                disruptionBudget:
                  type: string
                  description: >-
                    With None, the cluster has no PodDisruptionBudget, so a drain may evict the only copy of a shard. If it is not set,
                    it is Managed.
                  enum: [Managed, None]
                networkPolicy:
                  type: string
                  description: >-
                    With Managed, a sharded cluster with a password and without TLS gets a NetworkPolicy that admits only its own pods
                    and the operator to the cluster bus. It does not get one while other policies may select its pods. If it is not set,
                    it is Managed, except in a cluster that an earlier release of the operator has created.
                  enum: [Managed, None]
                priorityClassName:
                  type: string
                  description: >-
                    PriorityClass of the pods that are created from now on. Up to 253 characters. Example: high
                  maxLength: 253
                imagePullSecrets:
                  type: array
                  nullable: true
                  description: >-
                    Secrets with which new pods pull their image. Up to 16 items.
                  maxItems: 16
                  items:
                    type: object
                    anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                    required: [name]
                    properties:
                      name:
                        type: string
                        description: >-
                          Name of a Secret in the same namespace. Up to 253 characters. Example: registry-login
                        minLength: 1
                        maxLength: 253
                autoscaling:
                  type: object
                  anyOf: [{enum: ['an object, such as {minShards: 1, maxShards: 4, targetMemoryPercent: 70}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: >-
                    Lets the operator choose the number of shards by the pods' utilization. Then spec.shards is only the
                    first size, and status.autoscaling has the present one. Give it either targets, or thresholds in scaleOut and scaleIn.
                  required: [minShards, maxShards]
                  x-kubernetes-validations:
                    - rule: self.minShards <= self.maxShards
                      messageExpression: >-
                        'minShards is %d and maxShards is %d, but minShards must not be greater than maxShards'.format(
                        [self.minShards, self.maxShards])
                      message: minShards must not be greater than maxShards
                    - rule: >-
                        has(self.targetMemoryPercent) || has(self.targetCpuPercent)
                        || has(self.scaleOut) && (has(self.scaleOut.cpuPercent) || has(self.scaleOut.memoryPercent) || has(self.scaleOut.bandwidthMbps))
                      message: >-
                        nothing would add a shard; set at least one of targetCpuPercent and targetMemoryPercent, or of cpuPercent,
                        memoryPercent and bandwidthMbps in scaleOut
                    - rule: >-
                        !(has(self.targetMemoryPercent) || has(self.targetCpuPercent)
                        || has(self.scaleOut) && (has(self.scaleOut.stabilizationSeconds) || has(self.scaleOut.cooldownSeconds))
                        || has(self.scaleIn) && (has(self.scaleIn.stabilizationSeconds) || has(self.scaleIn.cooldownSeconds)))
                        || !(has(self.scaleInWindowSeconds) || has(self.scaleOutCooldownSeconds) || has(self.scaleInCooldownSeconds)
                        || has(self.scaleOut) && (has(self.scaleOut.cpuPercent) || has(self.scaleOut.memoryPercent) || has(self.scaleOut.bandwidthMbps))
                        || has(self.scaleIn) && (has(self.scaleIn.cpuPercent) || has(self.scaleIn.memoryPercent) || has(self.scaleIn.bandwidthMbps)))
                      message: >-
                        targets and thresholds are mixed; allowed are either targetCpuPercent, targetMemoryPercent, stabilizationSeconds and cooldownSeconds,
                        or cpuPercent, memoryPercent, bandwidthMbps, scaleInWindowSeconds, scaleOutCooldownSeconds and scaleInCooldownSeconds
                    - rule: >-
                        !has(self.scaleIn) || !has(self.scaleIn.cpuPercent) || !has(self.scaleOut) || !has(self.scaleOut.cpuPercent)
                        || self.scaleIn.cpuPercent < self.scaleOut.cpuPercent
                      messageExpression: >-
                        'scaleIn.cpuPercent is %d, but it must be below scaleOut.cpuPercent, which is %d'.format(
                        [self.scaleIn.cpuPercent, self.scaleOut.cpuPercent])
                      message: scaleIn.cpuPercent must be below scaleOut.cpuPercent
                    - rule: >-
                        !has(self.scaleIn) || !has(self.scaleIn.memoryPercent) || !has(self.scaleOut) || !has(self.scaleOut.memoryPercent)
                        || self.scaleIn.memoryPercent < self.scaleOut.memoryPercent
                      messageExpression: >-
                        'scaleIn.memoryPercent is %d, but it must be below scaleOut.memoryPercent, which is %d'.format(
                        [self.scaleIn.memoryPercent, self.scaleOut.memoryPercent])
                      message: scaleIn.memoryPercent must be below scaleOut.memoryPercent
                    - rule: >-
                        !has(self.scaleIn) || !has(self.scaleIn.bandwidthMbps) || !has(self.scaleOut) || !has(self.scaleOut.bandwidthMbps)
                        || self.scaleIn.bandwidthMbps < self.scaleOut.bandwidthMbps
                      messageExpression: >-
                        'scaleIn.bandwidthMbps is %d, but it must be below scaleOut.bandwidthMbps, which is %d'.format(
                        [self.scaleIn.bandwidthMbps, self.scaleOut.bandwidthMbps])
                      message: scaleIn.bandwidthMbps must be below scaleOut.bandwidthMbps
                  properties:
                    minShards:
                      type: integer
                      format: int32
                      description: >-
                        Lowest number of shards. From 1 to 500. Example: 3
                      minimum: 1
                      maximum: 500
                    maxShards:
                      type: integer
                      format: int32
                      description: >-
                        Highest number of shards. From 1 to 500. Example: 12
                      minimum: 1
                      maximum: 500
                    targetMemoryPercent:
                      type: integer
                      format: int32
                      description: >-
                        Target for the used memory, in percent of maxmemory. From 1 to 100. Example: 70
                      minimum: 1
                      maximum: 100
                    targetCpuPercent:
                      type: integer
                      format: int32
                      description: >-
                        Target for the CPU use, in percent of the CPU that a pod gets. From 1 to 100. Example: 60
                      minimum: 1
                      maximum: 100
                    scaleOutCooldownSeconds:
                      type: integer
                      format: int32
                      description: >-
                        With thresholds, how many seconds after the last change a shard may be added; 0 to 86400, 180 if it is not set. Example: 300
                      minimum: 0
                      maximum: 86400
                    scaleInCooldownSeconds:
                      type: integer
                      format: int32
                      description: >-
                        With thresholds, how many seconds after the last change a shard may be removed; 0 to 86400, 900 if it is not set. Example: 1800
                      minimum: 0
                      maximum: 86400
                    scaleInWindowSeconds:
                      type: integer
                      format: int32
                      description: >-
                        For how many seconds every pod must stay below the thresholds of scaleIn; 0 to 86400, 300 if it is not set. Example: 600
                      minimum: 0
                      maximum: 86400
                    scaleOut:
                      type: object
                      anyOf: [{enum: ['an object, such as {cpuPercent: 70}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      nullable: true
                      description: When to add shards. With thresholds, one shard is added when any primary reaches any of them.
                      properties:
                        cpuPercent:
                          type: integer
                          format: int32
                          description: >-
                            A threshold: this percentage of its CPU limit. From 1 to 100. Example: 80
                          minimum: 1
                          maximum: 100
                        memoryPercent:
                          type: integer
                          format: int32
                          description: >-
                            A threshold: this percentage of maxmemory. From 1 to 100. Example: 80
                          minimum: 1
                          maximum: 100
                        bandwidthMbps:
                          type: integer
                          format: int32
                          description: >-
                            A threshold: this traffic with clients, in plus out, in Mbit/s. From 1 to 1000000. Example: 800
                          minimum: 1
                          maximum: 1000000
                        stabilizationSeconds:
                          type: integer
                          format: int32
                          description: >-
                            With targets, how many seconds the need must last before a change; 0 to 86400, 60 if it is not set. Example: 300
                          minimum: 0
                          maximum: 86400
                        cooldownSeconds:
                          type: integer
                          format: int32
                          description: >-
                            With targets, how many seconds to wait after the last change; 0 to 86400, 120 if it is not set. Example: 600
                          minimum: 0
                          maximum: 86400
                    scaleIn:
                      type: object
                      anyOf: [{enum: ['an object, such as {disabled: true}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      nullable: true
                      description: >-
                        When to remove shards. With thresholds, one shard is removed when every pod stays below all of them, and none is
                        removed if there are none.
                      properties:
                        cpuPercent:
                          type: integer
                          format: int32
                          description: >-
                            A threshold: this percentage of its CPU limit. From 1 to 100. Example: 30
                          minimum: 1
                          maximum: 100
                        memoryPercent:
                          type: integer
                          format: int32
                          description: >-
                            A threshold: this percentage of maxmemory. From 1 to 100. Example: 30
                          minimum: 1
                          maximum: 100
                        bandwidthMbps:
                          type: integer
                          format: int32
                          description: >-
                            A threshold: this traffic with clients, in plus out, in Mbit/s. From 1 to 1000000. Example: 200
                          minimum: 1
                          maximum: 1000000
                        disabled:
                          type: boolean
                          description: >-
                            If true, a low load removes no shard. A lower maxShards still does. Default: false.
                          default: false
                        stabilizationSeconds:
                          type: integer
                          format: int32
                          description: >-
                            With targets, how many seconds the need must last before a change; 0 to 86400, 900 if it is not set. Example: 300
                          minimum: 0
                          maximum: 86400
                        cooldownSeconds:
                          type: integer
                          format: int32
                          description: >-
                            With targets, how many seconds to wait after the last change; 0 to 86400, 900 if it is not set. Example: 600
                          minimum: 0
                          maximum: 86400
                storage:
                  type: object
                  anyOf: [{enum: ['an object, such as {size: 4Gi}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: >-
                    Gives each pod a PersistentVolumeClaim with an append-only file. A shard that has lost all its copies starts from
                    its newest volume. Adding or removing it replaces the pods in a rolling update. Removing it deletes no claim.
                  required: [size]
                  properties:
                    size:
                      x-kubernetes-int-or-string: true
                      description: >-
                        Size of each volume. It needs room for the append-only file and for its rewrite. Volumes grow in place if their
                        StorageClass allows it, and otherwise in a rolling update. From 128Mi to 1Pi, in up to 30 characters.
                        Example: 10Gi
                      maxLength: 30
                      x-kubernetes-validations:
                        - rule: >-
                            type(self) == int ? self >= 134217728 && self <= 1125899906842624
                            : !string(self).matches('[eE][+-]?[0-9]{3}') && isQuantity(string(self))
                            && quantity(string(self)).compareTo(quantity('128Mi')) >= 0
                            && quantity(string(self)).compareTo(quantity('1Pi')) <= 0
                          messageExpression: >-
                            'size is \'' + string(self) + '\', allowed is a quantity from 128Mi to 1Pi, such as 10Gi'
                          message: size must be a quantity from 128Mi to 1Pi, such as 10Gi
                    storageClassName:
                      type: string
                      description: >-
                        Name of the StorageClass of the volumes. If it is not set or empty, it is Kubernetes' default StorageClass. Up to
                        253 characters. Example: fast-ssd
                      maxLength: 253
                      x-kubernetes-validations:
                        - rule: self == '' || self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                          messageExpression: >-
                            'storageClassName is \'' + self + '\', allowed is a name that kubectl get storageclass lists, such as fast-ssd'
                          message: storageClassName must be the name of a StorageClass, such as fast-ssd
                    fsync:
                      type: string
                      description: >-
                        When a server forces writes to the disk. With EverySecond, a power cut loses about the last second. With Always,
                        the server answers a write only when it is on the disk, which is slower. Default: "EverySecond".
                      enum: [EverySecond, Always]
                      default: EverySecond
                    keepUnusedSeconds:
                      type: integer
                      format: int32
                      description: >-
                        How long the volume of a server stays that has crashed or was lost. The time runs only while its slots are served
                        from another volume. If it is not set, it is 259200, which is three days. From 0 to 31536000. Example: 604800
                      minimum: 0
                      maximum: 31536000
                    whenDeleted:
                      type: string
                      description: >-
                        What happens to the volumes when the ValkeyCluster is deleted. With Retain they stay, and a new cluster with the
                        same name starts from them. With Delete, Kubernetes deletes them with their data. Default: "Retain".
                      enum: [Retain, Delete]
                      default: Retain
                backup:
                  type: object
                  anyOf: [{enum: ['an object, such as {store: {s3: {bucket: NAME}}}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: Where backups are kept, when they are taken, and what happens to a shard that has lost all its copies.
                  required: [store]
                  x-kubernetes-validations:
                    - rule: "!has(self.continuous) || !self.continuous || has(self.store.s3) && has(self.schedule)"
                      fieldPath: .continuous
                      message: continuous may be true only with store.s3 and a schedule, because a journal goes on from the scheduled backups
                  properties:
                    store: &store
                      type: object
                      anyOf: [{enum: ['an object, such as {s3: {bucket: NAME}}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: Where the files are. Set either s3 or volume.
                      x-kubernetes-validations:
                        - rule: has(self.s3) != has(self.volume)
                          messageExpression: >-
                            has(self.s3)
                            ? 'store has s3 and volume, but only one of them may be set'
                            : 'store has neither s3 nor volume; set one of them'
                          message: set either s3 or volume
                      properties:
                        s3:
                          type: object
                          anyOf: [{enum: ['an object, such as {bucket: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          description: A bucket of Amazon S3, or of a service that is compatible with it.
                          required: [bucket]
                          # The rules are not on endpoint itself, because an error on a text quotes it, and a URL may hold a password.
                          x-kubernetes-validations:
                            - rule: "!has(self.endpoint) || !self.endpoint.contains('@')"
                              fieldPath: .endpoint
                              message: endpoint must not contain credentials; put them into the Secret that credentialsSecretRef names
                            - rule: "!has(self.endpoint) || self.endpoint.contains('@') || self.endpoint.matches('^https?://[^/?# ]+(/[^?# ]*)?$')"
                              fieldPath: .endpoint
                              messageExpression: >-
                                'endpoint is \'' + self.endpoint + '\', allowed is an http:// or https:// URL, such as https://s3.example.com:9000'
                              message: endpoint must be an http:// or https:// URL
                          properties:
                            bucket:
                              type: string
                              description: >-
                                Name of a bucket that exists. Up to 255 characters. Example: shop-backups
                              minLength: 1
                              maxLength: 255
                              x-kubernetes-validations:
                                - rule: self.matches('^[A-Za-z0-9][A-Za-z0-9._-]*$')
                                  messageExpression: >-
                                    'bucket is \'' + self + '\', allowed is only the name of a bucket, such as shop-backups; a folder belongs in prefix'
                                  message: bucket must be a name without s3:// and without a folder
                            prefix:
                              type: string
                              description: >-
                                Folder in the bucket. Each backup is a folder below it. Give each cluster its own prefix. Up to 512
                                characters. Example: production/orders
                              maxLength: 512
                            endpoint:
                              type: string
                              description: >-
                                URL of the service. If it is not set, it is Amazon S3. Up to 512 characters. Example:
                                https://s3.example.com:9000
                              maxLength: 512
                            region:
                              type: string
                              description: >-
                                Region of the bucket. Up to 64 characters. Example: eu-west-1
                              minLength: 1
                              maxLength: 64
                            pathStyle:
                              type: boolean
                              description: >-
                                Puts the bucket's name into the path of each URL, not into its host name. Most self-hosted services
                                need it. If it is not set, it is true with an endpoint, and false without one.
                            credentialsSecretRef:
                              type: object
                              anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                              description: >-
                                A Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and optionally AWS_SESSION_TOKEN.
                                If it is not set, the credentials come from the service account, as with IRSA or EKS Pod Identity.
                              required: [name]
                              properties: &secretName
                                name:
                                  type: string
                                  description: >-
                                    Name of a Secret in the cluster's namespace. Up to 253 characters. Example: shop-secret
                                  minLength: 1
                                  maxLength: 253
                            caSecretRef:
                              type: object
                              anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                              description: A Secret with the key ca.crt, for an endpoint whose certificate comes from a private CA.
                              required: [name]
                              properties: *secretName
                            encryption:
                              type: object
                              anyOf: [{enum: ['an object, such as {algorithm: AES256}']}, {not: {minProperties: 1, maxProperties: 0}}]
                              description: >-
                                Asks for server-side encryption with each upload, as the policies of some buckets demand. If it is not
                                set, the bucket's default applies. A restore does not need it.
                              required: [algorithm]
                              x-kubernetes-validations:
                                - rule: "!has(self.kmsKeyID) || self.algorithm != 'AES256'"
                                  message: kmsKeyID is set with the algorithm AES256, allowed with it are aws:kms and aws:kms:dsse
                              properties:
                                algorithm:
                                  type: string
                                  description: The value of the header x-amz-server-side-encryption.
                                  enum: [AES256, "aws:kms", "aws:kms:dsse"]
                                kmsKeyID:
                                  type: string
                                  description: >-
                                    ID, ARN or alias of the KMS key. If it is not set, the store chooses the key. Up to 2048 characters.
                                    Example: alias/backups
                                  maxLength: 2048
                                  pattern: ^[!-~]+$
                        volume:
                          type: object
                          anyOf: [{enum: ['an object, such as {claimName: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          description: A PersistentVolumeClaim. Each backup is a folder on it.
                          required: [claimName]
                          properties:
                            claimName:
                              type: string
                              description: >-
                                Name of a PersistentVolumeClaim in the cluster's namespace. Up to 253 characters. Example: backups
                              minLength: 1
                              maxLength: 253
                    serviceAccountName: &moverAccount
                      type: string
                      description: >-
                        Service account of the mover, the pod that reads and writes the store. It needs no rights in Kubernetes. Up to 253
                        characters. Example: backups
                      minLength: 1
                      maxLength: 253
                    schedule:
                      type: string
                      description: >-
                        When to take backups, as five cron fields or a word such as @daily. If it is not set, only a ValkeyBackup starts one.
                        The condition BackupFailing reports a schedule that can't be read. Up to 256 characters. Example: 0 3 * * *
                      minLength: 1
                      maxLength: 256
                    timeZone:
                      type: string
                      description: >-
                        IANA name of the schedule's time zone. Up to 64 characters. Default: UTC. Example: Europe/Berlin
                      minLength: 1
                      maxLength: 64
                    suspend:
                      type: boolean
                      description: >-
                        If true, the schedule starts no backups. You can still create a ValkeyBackup. Default: false.
                    continuous:
                      type: boolean
                      description: >-
                        If true, every write is also stored in a journal. You can then restore any time, and run a standby. It needs
                        store.s3, a schedule and a replica. Default: false.
                    retention:
                      type: object
                      anyOf: [{enum: ['an object, such as {count: 7}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      nullable: true
                      description: >-
                        The operator deletes the backups beyond count and those older than maxAge, with their files, also those that you
                        have started. It spares the newest completed backup, and those from before a loss of data.
                        If it is not set, nothing is deleted.
                      properties:
                        count:
                          type: integer
                          format: int32
                          description: >-
                            How many completed backups to keep. From 1 to 1000. Example: 7
                          minimum: 1
                          maximum: 1000
                        maxAge:
                          type: string
                          description: >-
                            How long to keep a backup, in the units w, d, h, m and s. Up to 32 characters. Example: 30d
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches('^([0-9]{1,6}w)?([0-9]{1,6}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$') && self.matches('[1-9]')
                              messageExpression: >-
                                'maxAge is \'' + self + '\', allowed is a time above 0 in the units w, d, h, m and s, such as 30d, 36h or 1d12h'
                              message: maxAge must be a time above 0, such as 30d, 36h or 1d12h
                    onShardLoss:
                      type: string
                      description: >-
                        What happens to a shard that has lost all its copies. With Empty, it comes back without keys. With Restore, it is
                        restored from the newest backup, if there is one. With Wait, its slots are not served until you choose one of the
                        other two. Default: Wait, or Empty if maxmemory-policy begins with allkeys-.
                      enum: [Empty, Restore, Wait]
                bootstrap:
                  type: object
                  anyOf: [{enum: ['an object, such as {restore: {backupRef: NAME}}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: >-
                    The data that a new cluster begins with. Until it has arrived, commands on keys fail with NOPERM. It can only be set
                    when the cluster is created. It can be corrected later, and removed once the data has arrived.
                  x-kubernetes-validations:
                    - rule: has(self.restore) != has(self.__import__)
                      messageExpression: >-
                        has(self.restore)
                        ? 'bootstrap has restore and import, but only one of them may be set'
                        : 'bootstrap has neither restore nor import; set one of them'
                      message: set either restore or import
                  properties:
                    restore:
                      type: object
                      anyOf: [{enum: ['an object, such as {backupRef: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: >-
                        Fills the cluster from a backup, from a journal, or from plain RDB files. The number of shards and the mode may
                        differ from theirs.
                      x-kubernetes-validations:
                        - rule: "(has(self.backupRef) ? 1 : 0) + (has(self.name) ? 1 : 0) + (has(self.files) ? 1 : 0) + (has(self.newest) && self.newest ? 1 : 0) <= 1"
                          message: restore has several of backupRef, name, newest and files, but only one of them may be set
                        - rule: "has(self.backupRef) || has(self.name) || has(self.files) || has(self.newest) && self.newest || has(self.time) || has(self.follow)"
                          message: restore has none of backupRef, name, newest, files, time and follow; set one of them
                        - rule: >-
                            !has(self.time) && !(has(self.follow) && self.follow)
                            || !has(self.backupRef) && !has(self.files) && !(has(self.newest) && self.newest)
                            && (!has(self.name) || self.name.matches('^journal_[A-Za-z0-9-]{1,64}$'))
                          message: with time or follow, backupRef, newest and files cannot be set, and name must be a journal's folder, such as journal_UID
                        - rule: "!has(self.follow) || !self.follow || !has(self.time) || self.time.lowerAscii() == 'latest'"
                          fieldPath: .time
                          message: with follow, time may only be Latest; leave out time, or set follow to false
                        - rule: "has(self.store) || has(self.backupRef) || !has(self.name) && !has(self.files) && !(has(self.newest) && self.newest) && !has(self.time) && !has(self.follow)"
                          fieldPath: .store
                          message: with name, newest, files, time or follow, store must be set
                        - rule: "!has(self.store) || !has(self.backupRef)"
                          fieldPath: .store
                          message: with backupRef, store must be left out, because a ValkeyBackup knows its store
                      properties:
                        backupRef:
                          type: string
                          description: >-
                            Name of a ValkeyBackup in the cluster's namespace. Up to 253 characters. Example: orders-before-upgrade
                          minLength: 1
                          maxLength: 253
                        store: *store
                        name:
                          type: string
                          description: >-
                            Name of a backup's folder in the store. It needs no ValkeyBackup. With time or follow, it chooses among
                            the folders of several journals. Up to 253 characters. Example: orders-before-upgrade
                          minLength: 1
                          maxLength: 253
                        newest:
                          type: boolean
                          description: >-
                            Restores the newest backup in the store, but no undo backup and none that was taken while DataLost was set.
                            If several clusters have written there, the status asks for a name. Default: false.
                        time:
                          type: string
                          description: >-
                            Restores the data of this time from the journal in the store. It is an RFC 3339 time, or Latest. Up to 40
                            characters. Example: 2027-03-01T09:30:00Z
                          maxLength: 40
                          x-kubernetes-validations:
                            - rule: self.matches('^(?i)(latest|[0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9]{2}:[0-9]{2}(:[0-9]{2}([.][0-9]{1,9})?)?(Z|[+-][0-9]{2}:[0-9]{2}))$')
                              messageExpression: >-
                                'time is \'' + self + '\', allowed is Latest, or a time with its zone, such as 2027-03-01T09:30:00Z'
                              message: time must be Latest, or a time with its zone, such as 2027-03-01T09:30:00Z
                        follow:
                          type: boolean
                          description: >-
                            If true, the cluster is a standby. It replays the journal in the store as that grows, and stays closed to
                            clients. Set it to false to promote the standby, which can't be undone. Default: false.
                        files:
                          type: array
                          nullable: true
                          description: >-
                            Paths below the store's prefix: RDB files, also packed with gzip or zstd, folders of them, names with *,
                            or one server's append-only files. Up to 500 items.
                            Example: [export/0001.rdb, export/0002.rdb]
                          minItems: 1
                          maxItems: 500
                          x-kubernetes-list-type: set
                          items:
                            type: string
                            minLength: 1
                            maxLength: 1024
                            x-kubernetes-validations:
                              - rule: "!self.matches('^/|(^|/)[.][.](/|$)')"
                                messageExpression: >-
                                  'files has \'' + self + '\', allowed is a path below the store without a leading / and without .., such as export/dump.rdb'
                                message: a path must not begin with / and must not contain ..
                        serviceAccountName: *moverAccount
                    import:
                      type: object
                      anyOf: [{enum: ['an object, such as {address: HOST:6379}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: Fills the cluster from a running Redis or Valkey, standalone or sharded.
                      required: [address]
                      # The rules are not on address itself and don't quote it, because a connection string may hold a password.
                      x-kubernetes-validations:
                        - rule: "!self.address.contains('@')"
                          fieldPath: .address
                          message: address must not contain a username or password; put them into the Secret that credentialsSecretRef names
                        - rule: >-
                            self.address.contains('@')
                            || self.address.matches('^(rediss?://)?([A-Za-z0-9_.-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?/?$')
                          fieldPath: .address
                          message: address must be host:port, or a redis:// or rediss:// URL without a database, such as redis.shop.svc:6379
                        - rule: "!has(self.tls) || self.tls || !self.address.startsWith('rediss://')"
                          fieldPath: .tls
                          message: tls is false, so address must not begin with rediss://
                        - rule: >-
                            has(self.tls) && self.tls || self.address.startsWith('rediss://')
                            || !has(self.serverName) && !has(self.caSecretRef) && !has(self.certificateSecretRef)
                          fieldPath: .tls
                          message: with serverName, caSecretRef or certificateSecretRef, tls must be true
                      properties:
                        address:
                          type: string
                          description: >-
                            Host and port of the source, or its redis:// or rediss:// URL without a password. For a sharded source, it is
                            any of its nodes. Up to 300 characters. Example: redis.shop.svc:6379
                          minLength: 1
                          maxLength: 300
                        tls:
                          type: boolean
                          description: Whether to connect with TLS. If it is not set, only an address with rediss:// does.
                        serverName:
                          type: string
                          description: >-
                            The name that the source's certificate must have. If it is not set, it is the host of address. Up to 253
                            characters. Example: redis.example.com
                          minLength: 1
                          maxLength: 253
                        caSecretRef:
                          type: object
                          anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          description: A Secret with the key ca.crt, for a source whose certificate comes from a private CA.
                          required: [name]
                          properties: *secretName
                        certificateSecretRef:
                          type: object
                          anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          description: A Secret with the keys tls.crt and tls.key, for a source that asks clients for a certificate.
                          required: [name]
                          properties: *secretName
                        credentialsSecretRef:
                          type: object
                          anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          description: A Secret with the password, and optionally the key username, for the login at the source.
                          required: [name]
                          properties:
                            name:
                              type: string
                              description: >-
                                Name of a Secret in the cluster's namespace. Up to 253 characters. Example: shop-secret
                              minLength: 1
                              maxLength: 253
                            key:
                              type: string
                              description: >-
                                Key of the password in the Secret. If it is not set, the key is password. Up to 253 characters.
                                Example: valkey-password
                              maxLength: 253
                              pattern: ^\.?[-_a-zA-Z0-9][-._a-zA-Z0-9]*$
                        method:
                          type: string
                          description: >-
                            Follow copies the data and then repeats each write, as a replica does. Scan reads key by key, for services that
                            forbid replication. If it is not set, the import follows if the source allows it, and otherwise scans.
                          enum: [Follow, Scan]
                        cutOver:
                          type: boolean
                          description: >-
                            Set it to true to end the import. The source's writes are paused, the last ones arrive, and the cluster opens to
                            clients. Default: false.
                        pauseSeconds:
                          type: integer
                          format: int32
                          description: >-
                            How many seconds the source's writes stay paused after the cut-over. Move all clients within that time. From 1 to
                            86400. Default: 3600. Example: 600
                          minimum: 1
                          maximum: 86400
                failover:
                  type: object
                  nullable: true
                  anyOf: [{enum: ['an object, such as {onNodeLoss: Fast}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: How soon a silent or blocked primary is given up. A change takes effect at once, and replaces no pod.
                  properties:
                    onNodeLoss:
                      type: string
                      description: >-
                        With Fast, the operator finds a lost Kubernetes node or a primary that hangs within seconds. Clients that are cut
                        off together with a primary for longer than silenceSeconds lose what they write during the cut, and such a freeze
                        can cost any client a write. With WaitForKubernetes, the other primaries
                        notice it after cluster-node-timeout, or else Kubernetes does after about a minute. Default: "Fast".
                      enum: [Fast, WaitForKubernetes]
                      default: Fast
                    silenceSeconds:
                      type: integer
                      format: int32
                      description: >-
                        How long a Kubernetes node must be silent with Fast. If it is not set, it is 15 with spec.storage, and the operator
                        then starts no election before Valkey's own. Without spec.storage, it is 2 where the other primaries can elect
                        a replica, and 4 elsewhere. A crash or a deleted pod does not wait for it. From 2 to 30. Example: 10
                      minimum: 2
                      maximum: 30
                    busySeconds:
                      type: integer
                      format: int32
                      description: >-
                        How long a script or a function may block a server before the operator ends it. One that has written ends only
                        with its server, so the operator then replaces the pod if a replica or a volume has the data. With 0, no script
                        is ended. From 0 to 86400. Default: 60. Example: 300
                      minimum: 0
                      maximum: 86400
                mover:
                  type: object
                  nullable: true
                  anyOf: [{enum: ['an object, such as {resources: {memory: 1Gi}}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: The pod that runs a backup, a restore or an import. A change applies to the next such pod.
                  properties:
                    podAnnotations:
                      type: object
                      nullable: true
                      description: >-
                        Further annotations for the mover alone. They replace none of spec.podAnnotations or spec.commonAnnotations.
                        Up to 16 entries. Example: {gke-gcsfuse/volumes: "true"}
                      maxProperties: 16
                      additionalProperties:
                        type: string
                        maxLength: 4096
                      x-kubernetes-validations:
                        - rule: self.all(name, !name.startsWith('valkey.gomomento.com/'))
                          messageExpression: >-
                            'podAnnotations has \'' + self.filter(name, name.startsWith('valkey.gomomento.com/'))[0]
                            + '\', but the prefix valkey.gomomento.com/ is reserved for the operator'
                          message: the prefix valkey.gomomento.com/ is reserved for the operator
                        - rule: self.all(name, name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))
                          messageExpression: >-
                            'podAnnotations has \'' + self.filter(name, !name.matches('^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$'))[0]
                            + '\', but a name may have at most 63 letters, digits, \'-\', \'_\' and \'.\', after an optional DNS name and \'/\''
                          message: podAnnotations may only have names that Kubernetes allows, such as team or example.com/team
                    resources:
                      type: object
                      nullable: true
                      anyOf: [{enum: ['an object, such as {memory: 1Gi}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: >-
                        What the mover gets, both as request and as limit. For what is not set, the operator finds an amount that
                        the namespace accepts.
                      properties:
                        cpu:
                          description: Cores, such as 500m or 2. Up to 32 characters.
                          x-kubernetes-int-or-string: true
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: >-
                                type(self) == int ? self >= 1
                                : isQuantity(string(self)) && quantity(string(self)).compareTo(quantity('1m')) >= 0
                              messageExpression: >-
                                'cpu is \'' + string(self) + '\', allowed is a quantity of 1m or more, such as 500m or 2'
                              message: cpu must be a quantity of 1m or more, such as 500m or 2
                        memory:
                          description: Bytes, such as 256Mi or 1Gi; 64Mi or more. Up to 32 characters.
                          x-kubernetes-int-or-string: true
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: >-
                                type(self) == int ? self >= 67108864
                                : isQuantity(string(self)) && quantity(string(self)).compareTo(quantity('64Mi')) >= 0
                              messageExpression: >-
                                'memory is \'' + string(self) + '\', allowed is a quantity of 64Mi or more, such as 256Mi or 1Gi'
                              message: memory must be a quantity of 64Mi or more, such as 256Mi or 1Gi
                hibernate:
                  type: boolean
                  description: >-
                    If true, the operator ends all pods without a loss of data. It keeps the volumes, the Services and the passwords, and
                    starts the cluster again when the field is false. It needs storage. Default: false.
                paused:
                  type: boolean
                  description: >-
                    If true, the operator only observes the cluster and writes its status. It changes and repairs nothing. Default: false.
                  default: false
            status:
              type: object
              description: The state of the cluster. Only the operator writes it.
              # Without this, GitOps tools take a cluster for healthy before the operator has seen it.
              default: {observedGeneration: -1}
              properties:
                state:
                  type: string
                  description: The state in one word.
                  enum: [Creating, Active, Updating, Invalid, Failed]
                message:
                  type: string
                  description: What is wrong or what the operator waits for, the most serious first. Empty if there is nothing to report.
                observedGeneration:
                  type: integer
                  format: int64
                  description: The generation of the spec that this status belongs to.
                conditions:
                  type: array
                  description: Conditions in the standard form of Kubernetes.
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, lastTransitionTime, reason, message]
                    properties:
                      type:
                        type: string
                        description: Type of the condition, such as Ready.
                        minLength: 1
                        maxLength: 316
                      status:
                        type: string
                        description: Whether the condition is true.
                        enum: ["True", "False", Unknown]
                      observedGeneration:
                        type: integer
                        format: int64
                        description: The generation of the spec that the condition belongs to.
                        minimum: 0
                      lastTransitionTime:
                        type: string
                        format: date-time
                        description: When the condition last changed its status.
                      reason:
                        type: string
                        description: The reason in one word, for programs.
                        minLength: 1
                        maxLength: 1024
                      message:
                        type: string
                        description: The reason in a sentence, for people. May be empty.
                        maxLength: 32768
                shards:
                  type: integer
                  format: int32
                  description: Number of shards that serve slots.
                nodes:
                  type: array
                  description: All pods of the cluster.
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, shard, lifecycle, ready]
                    properties:
                      name:
                        type: string
                        description: Name of the pod and of its ValkeyNode.
                      shard:
                        type: integer
                        format: int32
                        description: Index of the pod's shard, from 0.
                      role:
                        type: string
                        description: The pod's role when it was last seen.
                        enum: [primary, replica]
                      lifecycle:
                        type: string
                        description: The pod's stage between its creation and its removal.
                        enum: [Joining, Active, Leaving]
                      ready:
                        type: boolean
                        description: Whether the pod is Ready.
                      slots:
                        type: string
                        description: >-
                          The slots that the server owns, for people to read, such as 0-5460. After four ranges, the text ends with
                          the number of all its slots in parentheses.
                readyNodes:
                  type: integer
                  format: int32
                  description: Number of pods that are Ready and a full part of the cluster.
                desiredNodes:
                  type: integer
                  format: int32
                  description: Number of pods in the spec.
                ready:
                  type: string
                  description: readyNodes and desiredNodes, such as 5/6.
                slotsAssigned:
                  type: integer
                  format: int32
                  description: Number of slots that are served, out of 16384.
                version:
                  type: string
                  description: Version of the valkey-server.
                endpoint:
                  type: string
                  description: Host and port for clients.
                unusedVolumes:
                  type: array
                  description: The PersistentVolumeClaims that the operator keeps although no pod uses them.
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, shard, lostWrites]
                    properties:
                      name: {type: string, description: Name of the PersistentVolumeClaim.}
                      shard: {type: integer, format: int32, description: "Index of its shard, from 0."}
                      lostWrites:
                        type: string
                        description: Whether it has writes that the cluster lacks. With Likely, it stays until you delete it.
                        enum: [None, Unknown, Likely]
                      expiresAt:
                        type: string
                        format: date-time
                        description: When the operator deletes it. It is missing while the time does not run.
                binding:
                  type: object
                  description: Names the Secret for applications, as the Service Binding specification asks. It is there only with spec.password.
                  properties:
                    name: {type: string, description: Name of the Secret.}
                external:
                  type: object
                  description: Where clients outside of Kubernetes find the cluster. A field is empty while it is not known.
                  properties:
                    address:
                      type: string
                      description: IP address or host name of the load balancer.
                    endpoint:
                      type: string
                      description: Host and port for clients outside of Kubernetes.
                    dnsRecord:
                      type: string
                      description: The DNS record to create for spec.external, such as *.orders.example.com A 203.0.113.7.
                certificate:
                  type: object
                  description: Of the certificates that pods use and their CAs, the one that expires first. It is only there with TLS.
                  properties:
                    notBefore:
                      type: string
                      format: date-time
                      description: When it became valid.
                    notAfter:
                      type: string
                      format: date-time
                      description: When it expires.
                config:
                  type: object
                  description: >-
                    What the cluster has taken from its ValkeyConfig and ValkeyImage. While a newer change waits for its turn, new pods are
                    made from this.
                  properties:
                    name: {type: string, description: Name of the ValkeyConfig.}
                    phase:
                      type: string
                      description: How far the cluster has come with it. Skipped means that something else holds it up, so no other cluster waits for it.
                      enum: [Starting, Updating, Failed, Skipped, Done]
                    changes:
                      type: array
                      description: The changed objects in whose rollouts the cluster has a place, such as ValkeyImage/valkey-9-1.
                      items: {type: string}
                    image:
                      type: object
                      description: The ValkeyImage.
                      properties:
                        name: {type: string, description: Its name.}
                        reference: {type: string, description: Its repository with tag or digest.}
                        version: {type: string, description: Its version.}
                        modules:
                          type: array
                          description: Its modules.
                          items:
                            type: object
                            properties:
                              name: {type: string, description: Name of the module.}
                              path: {type: string, description: Its file.}
                              args: {type: array, description: Its arguments., items: {type: string}}
                    cpu: {type: string, description: CPU of each server.}
                    cpuLimit: {type: string, description: Whether that CPU is also a limit., enum: [SameAsRequest, None]}
                    memory: {type: string, description: Memory of each server.}
                    overriddenCpu: {type: string, description: The ValkeyConfig's CPU if spec.resources overrides it.}
                    overriddenMemory: {type: string, description: The ValkeyConfig's memory if spec.resources overrides it.}
                    directives:
                      type: array
                      description: The directives of the ValkeyConfig and its bases, each as name and value.
                      items: {type: string}
                    sidecars:
                      type: array
                      description: The sidecars, with the fields that they have in a ValkeyConfig.
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          name: {type: string, description: Name of the container.}
                          image: {type: string, description: Its image.}
                          resources:
                            type: object
                            description: Its resources.
                            properties:
                              cpu: {type: string, description: Its CPU.}
                              memory: {type: string, description: Its memory.}
                    exporter:
                      type: object
                      description: The exporter, with the fields that it has in a ValkeyConfig.
                      properties:
                        image: {type: string, description: Its image.}
                        resources:
                          type: object
                          description: Its resources.
                          properties:
                            cpu: {type: string, description: Its CPU.}
                            memory: {type: string, description: Its memory.}
                        username: {type: string, description: Its user.}
                        passwordSecretRef:
                          type: object
                          description: Where its password is.
                          properties:
                            name: {type: string, description: Name of the Secret.}
                            key: {type: string, description: Key in the Secret.}
                    sources:
                      type: array
                      description: Each ValkeyConfig and the ValkeyImage, with a digest of what it has contributed.
                      items: {type: string}
                specInForce:
                  type: array
                  maxItems: 1
                  description: >-
                    The last valid spec, as the only element. While the written spec is Invalid, the cluster is repaired with this one.
                  items:
                    type: object
                    properties:
                      generation: {type: integer, format: int64, description: The generation of the stored spec.}
                      observedGeneration:
                        type: integer
                        format: int64
                        description: The observedGeneration of the status with which this spec was stored. If it differs from the present one, an earlier build has written the status, and the operator ignores this spec.
                      spec:
                        type: object
                        description: A copy of the spec, without acl and paused.
                        x-kubernetes-preserve-unknown-fields: true
                      shards: {type: integer, description: 'The number of shards, also if autoscaling has chosen it.'}
                      zoneSpread: {type: string, description: "The spread over zones, also if it is the operator's default."}
                      tlsDigest: {type: string, description: A digest that changes with the TLS Secret.}
                      server:
                        type: object
                        description: The image, version, CPU, memory, directives, exporter and sidecars from the ValkeyConfig and the ValkeyImage. Until a pod has run with them, previous has the earlier ones.
                        x-kubernetes-preserve-unknown-fields: true
                selector:
                  type: string
                  description: Label selector for the pods of the primaries, one for each shard. Autoscalers count these pods.
                autoscaling:
                  type: object
                  description: The size that the operator has chosen. While spec.autoscaling is set, it counts in place of spec.shards.
                  properties:
                    desiredShards:
                      type: integer
                      format: int32
                      description: Number of shards.
                    shards:
                      type: integer
                      format: int32
                      description: The same number as desiredShards.
                    lastScaleTime:
                      type: string
                      format: date-time
                      description: When the last change began.
                    beforeScaleOut:
                      type: object
                      description: >-
                        The load before shards were added for CPU. It is removed once they have helped.
                      properties:
                        shards:
                          type: integer
                          format: int32
                          description: Number of shards at that time.
                        cpuPercent:
                          type: number
                          description: Average CPU use of the shards.
                        commandsPerSecond:
                          type: number
                          description: Commands on keys, of all pods together.
                        publishesPerSecond:
                          type: number
                          description: Calls of PUBLISH, of all pods together.
                    heldAt:
                      type: object
                      description: >-
                        The load that showed that those shards brought nothing. Until the load changes, CPU adds no more shards.
                      properties:
                        shards:
                          type: integer
                          format: int32
                          description: Number of shards at that time.
                        cpuPercent:
                          type: number
                          description: Average CPU use of the shards.
                        commandsPerSecond:
                          type: number
                          description: Commands on keys, of all pods together.
                        publishesPerSecond:
                          type: number
                          description: Calls of PUBLISH, of all pods together.
                    fullCacheShards:
                      type: integer
                      format: int32
                      description: >-
                        The number of shards that this cache had filled when shards were added. While it fills the new ones too, memory
                        adds no more shards.
                backup:
                  type: object
                  description: The cluster's backups. Each has a ValkeyBackup with the details.
                  properties:
                    lastSuccess:
                      type: string
                      format: date-time
                      description: When the newest completed backup was taken.
                    lastBackup:
                      type: string
                      description: Name of the ValkeyBackup of the newest completed backup.
                    next:
                      type: string
                      format: date-time
                      description: When the next scheduled backup is due.
                    lastLoss:
                      type: string
                      format: date-time
                      description: When the cluster last lost data. Retention keeps the backups from before that time.
                    lastEmptied:
                      type: string
                      format: date-time
                      description: When a lost shard last came back empty, or from a backup. A standby does not follow past that time.
                    continuous:
                      type: object
                      description: The times that the journal can restore. It is updated every few seconds, or each minute while nobody writes.
                      properties:
                        location:
                          type: string
                          description: The journal's folder.
                        from:
                          type: string
                          format: date-time
                          description: The first time that can be restored.
                        until:
                          type: string
                          format: date-time
                          description: The store has every write up to this time.
                        gaps:
                          type: array
                          description: The last ten spans of time that can't be restored, the oldest first.
                          items:
                            type: object
                            properties:
                              from:
                                type: string
                                format: date-time
                                description: The last time before the gap that can be restored.
                              until:
                                type: string
                                format: date-time
                                description: The first time after the gap that can be restored.
                        message:
                          type: string
                          description: Why writes are not stored just now.
                restoreRequest:
                  type: object
                  description: What has become of the last request to restore a backup into the running cluster.
                  properties:
                    request:
                      type: string
                      description: The value that the annotation valkey.gomomento.com/restore had.
                    state:
                      type: string
                      description: >-
                        The state in one word. Clients can only read while it is BackingUp, and the cluster is closed to them while it is
                        Restoring. A request that has Failed has changed no data.
                      enum: [Checking, BackingUp, Restoring, Completed, Failed]
                    message:
                      type: string
                      description: How far it is, what it waits for, or why it has failed.
                    newest:
                      type: string
                      description: Name of the backup that the check has found, if the request asks for the newest one or for a time.
                    undoBackup:
                      type: string
                      description: Name of the ValkeyBackup that gets the data from before the restore.
                    latest:
                      type: string
                      format: date-time
                      description: The time of the latest request. A new request must have a later time.
                    checked:
                      type: string
                      description: For the operator. It shows whether the backup or the servers have changed since the check.
                    failures:
                      type: integer
                      format: int32
                      description: Number of movers that have failed in the present state.
                    attempt:
                      type: integer
                      format: int32
                      description: For the operator. It numbers the movers that were to replace the data.
                    inputs:
                      type: string
                      description: For the operator. It shows whether a primary has changed since that mover was ordered.
                    started:
                      type: boolean
                      description: For the operator. It is true once the pod of that mover was seen.
                restore:
                  type: object
                  description: >-
                    The progress of spec.bootstrap.restore, of a restore into the running cluster, or of the restore of shards that have lost
                    all their copies.
                  properties: &progress
                    state:
                      type: string
                      description: >-
                        The state in one word. An import or a standby is Following while it repeats the source's writes. An import is Scanned if it has read
                        the keys once, and gets no later writes. Failed means that another attempt would not help.
                      enum: [Pending, Running, Following, Scanned, Completed, Failed]
                    message:
                      type: string
                      description: How far it is, what it waits for, or why it has failed.
                    backup:
                      type: string
                      description: Name of the backup that is restored. For a journal, it has the UID of the journal's cluster and a time.
                    takenAt:
                      type: string
                      format: date-time
                      description: When that backup was taken.
                    reached:
                      type: string
                      format: date-time
                      description: The data from a journal has every write up to this time.
                    lagSeconds:
                      type: integer
                      format: int64
                      description: How many seconds a standby that follows is behind. It is up to a minute while nobody writes to the source.
                    slots:
                      type: string
                      description: The slots that are restored, such as 0-5460.
                    shards:
                      type: array
                      description: Indexes of the shards that are restored.
                      items: {type: integer, format: int32}
                    attempt:
                      type: integer
                      format: int32
                      description: Number of the present attempt. Each attempt has a new mover.
                    failures:
                      type: integer
                      format: int32
                      description: Number of attempts in a row that have failed.
                    inputs:
                      type: string
                      description: For the operator. It shows whether the spec or a primary has changed since the attempt began.
                    retryAt:
                      type: string
                      format: date-time
                      description: When the next attempt begins, after a failure.
                    copiedKeys:
                      type: integer
                      format: int64
                      description: Number of keys that have arrived.
                    copiedBytes:
                      type: integer
                      format: int64
                      description: Number of bytes that were read.
                    totalBytes:
                      type: integer
                      format: int64
                      description: Number of bytes to read, if it is known.
                    lagBytes:
                      type: integer
                      format: int64
                      description: How many bytes an import is behind its source.
                    crossSlotCommands:
                      type: integer
                      format: int64
                      description: >-
                        Number of the source's writes that used keys of several slots. After the cut-over of an import, this cluster
                        refuses such commands.
                    inPlace:
                      type: object
                      description: What a restore into the running cluster reads. Other restores and imports lack this field.
                      properties:
                        location:
                          type: string
                          description: For the operator. It has the store, and how the mover logs in there.
                        backupUID:
                          type: string
                          description: UID of the ValkeyBackup under which the files were written.
                        undoBackup:
                          type: string
                          description: Name of the ValkeyBackup that has the data from before the restore.
                        completedAt:
                          type: string
                          format: date-time
                          description: When the restore ended. Other backups from before that time restore no lost shard.
                import:
                  type: object
                  description: The progress of spec.bootstrap.import.
                  properties: *progress
                nextSteps:
                  type: array
                  description: What the operator does next or waits for, with the rule that says so. For people; the words may change.
                  items: {type: string}
                targetSpec:
                  type: object
                  description: Only v0.6 uses it.
                  x-kubernetes-preserve-unknown-fields: true
                formedAt:
                  type: string
                  format: date-time
                  description: When the cluster was about to get its first slots. Since then it may hold data, so the operator never forms it again.
