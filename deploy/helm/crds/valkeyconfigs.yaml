apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: valkeyconfigs.valkey.gomomento.com
  labels:
    app.kubernetes.io/part-of: valkey-operator
spec:
  group: valkey.gomomento.com
  scope: Cluster
  names:
    kind: ValkeyConfig
    listKind: ValkeyConfigList
    plural: valkeyconfigs
    singular: valkeyconfig
    shortNames: [vkcfg]
    categories: [valkey]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: Base, type: string, jsonPath: .spec.baseRef}
        - {name: Image, type: string, jsonPath: .spec.imageRef}
        - {name: CPU, type: string, jsonPath: .spec.resources.cpu}
        - {name: Memory, type: string, jsonPath: .spec.resources.memory}
        - {name: Updated, type: string, jsonPath: .status.progress}
        - {name: Rollout, type: string, jsonPath: .status.state}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: Message, type: string, jsonPath: .status.message, priority: 1}
      schema:
        openAPIV3Schema:
          type: object
          description: Image, resources and server directives for clusters. Several clusters can share a ValkeyConfig, and other ValkeyConfigs can inherit from it.
          required: [spec]
          x-kubernetes-validations:
            - rule: '!has(self.spec.baseRef) || self.spec.baseRef != self.metadata.name'
              messageExpression: >-
                'spec.baseRef is \'' + self.spec.baseRef + '\', but a ValkeyConfig cannot inherit from itself'
              message: a ValkeyConfig cannot inherit from itself
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              default: {}
              properties:
                baseRef:
                  type: string
                  description: >-
                    Name of a ValkeyConfig to inherit from. Fields that are set here win. The valkey maps are merged, directive by
                    directive. Up to 253 characters. Example: small
                  minLength: 1
                  maxLength: 253
                imageRef:
                  type: string
                  description: >-
                    Name of a ValkeyImage. Required here or in a base. Up to 253 characters. Example: valkey-9-1
                  minLength: 1
                  maxLength: 253
                authentication:
                  type: string
                  description: >-
                    With None, a new cluster without users is open to everybody who can reach it, unless it has its own authentication. It
                    counts only when a cluster is created. If it is not set here or in a base, it is Required.
                  enum: [Required, None]
                namespaceSelector:
                  type: object
                  anyOf: [{enum: ['an object, such as {matchLabels: {team: shop}}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: >-
                    Only clusters in namespaces with these labels may use this ValkeyConfig, or one that inherits from it. If it is
                    not set or empty, all may.
                  x-kubernetes-map-type: atomic
                  properties:
                    matchLabels:
                      type: object
                      nullable: true
                      description: >-
                        Labels that the namespace must all have. Up to 64 entries. Example: {team: shop}
                      maxProperties: 64
                      additionalProperties:
                        type: string
                        maxLength: 63
                    matchExpressions:
                      type: array
                      nullable: true
                      description: Requirements that the namespace must all meet. Up to 64 items.
                      maxItems: 64
                      items:
                        type: object
                        anyOf: [{enum: ['an object, such as {key: team, operator: Exists}']}, {not: {minProperties: 1, maxProperties: 0}}]
                        required: [key, operator]
                        x-kubernetes-validations:
                          - rule: (self.operator in ['In', 'NotIn']) == (has(self.values) && self.values.size() > 0)
                            message: In and NotIn must have values, and Exists and DoesNotExist must have none
                        properties:
                          key:
                            type: string
                            description: >-
                              Name of the label. Up to 317 characters. Example: kubernetes.io/metadata.name
                            minLength: 1
                            maxLength: 317
                          operator:
                            type: string
                            description: How the label is compared with the values.
                            enum: [In, NotIn, Exists, DoesNotExist]
                          values:
                            type: array
                            nullable: true
                            description: >-
                              Values for In and NotIn. Up to 256 items. Example: [shop, billing]
                            maxItems: 256
                            items:
                              type: string
                              maxLength: 63
                maxShards:
                  type: integer
                  description: >-
                    The most shards that a cluster may ask for, in spec.shards or spec.autoscaling.maxShards. The limit of a base
                    applies, too. From 1 to 500. Example: 6
                  minimum: 1
                  maximum: 500
                maxReplicasPerShard:
                  type: integer
                  description: >-
                    The most replicas per shard that a cluster may ask for. The limit of a base applies, too. From 0 to 499.
                    Example: 2
                  minimum: 0
                  maximum: 499
                rollout:
                  type: object
                  anyOf: [{enum: ['an object, such as {maxClusters: 2}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  nullable: true
                  description: >-
                    How fast a change that may replace pods reaches the clusters that use this ValkeyConfig. It also counts for changes of
                    a base or of the ValkeyImage. Each field is inherited from the base.
                  properties:
                    maxClusters:
                      x-kubernetes-int-or-string: true
                      description: >-
                        How many clusters may update at a time: a number, or a percentage of those that share the changed object, rounded
                        up. 0 holds the change back. If it is not set, 10%. Up to 6 characters. Example: 3
                      maxLength: 6
                      x-kubernetes-validations:
                        - rule: string(self).matches('^([0-9]{1,6}|(100|[0-9]{1,2}) ?%)$')
                          messageExpression: >-
                            'maxClusters is \'' + string(self) + '\', but it must be 0 to 999999, or a percentage such as 10%'
                          message: maxClusters must be 0 to 999999, or a percentage such as 10%
                    maxFailed:
                      type: integer
                      description: >-
                        How many clusters may fail with a change before it stops. From 0 to 999999. Default: 0. Example: 2
                      minimum: 0
                      maximum: 999999
                resources:
                  type: object
                  nullable: true
                  anyOf: [{enum: ['an object, such as {memory: 1Gi}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: CPU and memory of each pod, both as request and as limit. What is set neither here nor in a base has no limit.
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
                        replaces the pods. If it is set neither here nor in a base, it is SameAsRequest.
                      enum: [SameAsRequest, None]
                overrides:
                  type: object
                  x-kubernetes-map-type: atomic
                  anyOf: [{enum: ['an object, such as {maxMemory: 8Gi}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: >-
                    What a cluster may set in its own spec.resources and spec.valkey. If it is set, it replaces the whole field of the
                    base. If it is set neither here nor in a base, a cluster may set nothing.
                  properties:
                    maxCpu:
                      description: >-
                        The most cores that a cluster may ask for, such as 2 or 500m. It also lets a cluster set cpuLimit.
                      x-kubernetes-preserve-unknown-fields: true
                    maxMemory:
                      description: >-
                        The most memory that a cluster may ask for, such as 8Gi. Up to 32 characters.
                      x-kubernetes-int-or-string: true
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: type(self) == int || isQuantity(string(self))
                          messageExpression: >-
                            'maxMemory is \'' + string(self) + '\', allowed is a quantity such as 8Gi'
                          message: maxMemory must be a quantity such as 8Gi
                    directives:
                      type: array
                      nullable: true
                      description: >-
                        The directives that a cluster may set. The name * allows all, also those that load code into the server. Up to 256
                        items. Example: [maxmemory-policy, notify-keyspace-events]
                      maxItems: 256
                      items:
                        type: string
                        maxLength: 128
                        pattern: '^([A-Za-z0-9._-]+|[*])$'
                exporter:
                  type: object
                  anyOf: [{enum: ['an object, such as {image: IMAGE}']}, {not: {minProperties: 1, maxProperties: 0}}]
                  description: Runs a redis_exporter in each pod, on the port 9121 named metrics. A change replaces the pods.
                  required: [image]
                  x-kubernetes-validations:
                    - rule: has(self.username) == has(self.passwordSecretRef)
                      message: username and passwordSecretRef must be set together
                  properties:
                    image:
                      type: string
                      description: The image with its tag or digest, such as example.com/redis_exporter:v1.
                      pattern: '^[A-Za-z0-9._:/@-]{1,512}$'
                    username:
                      type: string
                      description: A user of acl as whom the exporter logs in, such as metrics. If it is not set, the operator makes a user for it.
                      pattern: '^[!-~]{1,128}$'
                    passwordSecretRef:
                      type: object
                      anyOf: [{enum: ['an object, such as {name: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: The password of that user. Running exporters follow its changes.
                      required: [name]
                      properties:
                        name:
                          type: string
                          description: A Secret in the namespace of each cluster, such as metrics-login.
                          pattern: '^[a-z0-9.-]{1,253}$'
                        key:
                          type: string
                          description: Its key, such as password, which applies if it is not set.
                          pattern: '^[A-Za-z0-9._-]{1,253}$'
                    resources:
                      type: object
                      nullable: true
                      anyOf: [{enum: ['an object, such as {memory: 1Gi}']}, {not: {minProperties: 1, maxProperties: 0}}]
                      description: What the exporter gets, both as request and as limit.
                      properties:
                        cpu:
                          description: Cores; 100m if it is not set.
                          x-kubernetes-preserve-unknown-fields: true
                        memory:
                          description: Bytes; 64Mi if it is not set.
                          x-kubernetes-int-or-string: true
                sidecars:
                  type: array
                  nullable: true
                  description: >-
                    Further containers in each server's pod, such as a log shipper or a proxy. If it is set, it replaces the whole list of
                    the base. A change replaces the pods. Up to 3 items.
                  maxItems: 3
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    anyOf: [{enum: ['an object, such as {name: NAME, image: IMAGE}']}, {not: {minProperties: 1, maxProperties: 0}}]
                    required: [name, image]
                    properties:
                      name:
                        type: string
                        description: Name of the container, such as proxy. Up to 40 characters.
                        maxLength: 40
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
                        x-kubernetes-validations:
                          - rule: '!(self in [''valkey'', ''exporter'', ''prepare''])'
                            messageExpression: >-
                              'name is \'' + self + '\', but the names valkey, exporter and prepare are reserved for the operator'
                            message: the names valkey, exporter and prepare are reserved for the operator
                      image:
                        type: string
                        description: The image with its tag or digest, such as example.com/proxy:v1.
                        pattern: '^[A-Za-z0-9._:/@-]{1,512}$'
                      command:
                        type: array
                        nullable: true
                        description: >-
                          Replaces the entry point of the image. Up to 64 items. Example: [/bin/proxy]
                        maxItems: 64
                        items: {type: string}
                      args:
                        type: array
                        nullable: true
                        description: >-
                          Replaces the arguments of the image. $(NAME) stands for an environment variable. Up to 64 items. Example: [--verbose]
                        maxItems: 64
                        items: {type: string}
                      env:
                        type: array
                        nullable: true
                        description: >-
                          Environment variables beside POD_NAME, POD_NAMESPACE and POD_IP. The status of each cluster shows them, so put
                          passwords into a mounted Secret. Up to 64 items.
                        maxItems: 64
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [name]
                        items:
                          type: object
                          anyOf: [{enum: ['an object, such as {name: NAME, value: VALUE}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          required: [name]
                          properties:
                            name:
                              type: string
                              description: Name of the variable, such as LOG_LEVEL.
                              pattern: '^[A-Za-z_][A-Za-z0-9_.-]{0,127}$'
                            value:
                              type: string
                              description: Its value, such as info.
                      ports:
                        type: array
                        nullable: true
                        description: The TCP ports on which the sidecar listens. No two in a pod may have the same name or number. Up to 8 items.
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [name]
                        items:
                          type: object
                          anyOf: [{enum: ['an object, such as {name: NAME, containerPort: 8080}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          required: [name, containerPort]
                          properties:
                            name:
                              type: string
                              description: Name of the port, such as proxy. Up to 15 characters.
                              maxLength: 15
                              pattern: '^[a-z](-?[a-z0-9])*$'
                              x-kubernetes-validations:
                                - rule: '!(self in [''client'', ''bus'', ''valkey'', ''valkey-bus'', ''metrics''])'
                                  messageExpression: >-
                                    'name is \'' + self + '\', but the port names client, bus, valkey, valkey-bus and metrics are reserved for the operator'
                                  message: the port names client, bus, valkey, valkey-bus and metrics are reserved for the operator
                            containerPort:
                              type: integer
                              description: >-
                                Number of the port. From 1 to 65535. Example: 7000
                              minimum: 1
                              maximum: 65535
                              x-kubernetes-validations:
                                - rule: '!(self in [6379, 16379, 9121])'
                                  messageExpression: >-
                                    'containerPort is %d, but the ports 6379, 16379 and 9121 are reserved for the operator'.format([self])
                                  message: the ports 6379, 16379 and 9121 are reserved for the operator
                      resources:
                        type: object
                        nullable: true
                        anyOf: [{enum: ['an object, such as {memory: 1Gi}']}, {not: {minProperties: 1, maxProperties: 0}}]
                        description: What the sidecar gets, both as request and as limit.
                        properties:
                          cpu:
                            description: Cores; 100m if it is not set.
                            x-kubernetes-preserve-unknown-fields: true
                          memory:
                            description: Bytes; 64Mi if it is not set.
                            x-kubernetes-int-or-string: true
                      mounts:
                        type: array
                        nullable: true
                        description: Folders for configuration and scratch files. The rest of the file system is read-only. Up to 8 items.
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [path]
                        items:
                          type: object
                          anyOf: [{enum: ['an object, such as {path: PATH, secret: NAME}']}, {not: {minProperties: 1, maxProperties: 0}}]
                          required: [path]
                          x-kubernetes-validations:
                            - rule: '[has(self.configMap), has(self.secret), has(self.scratch)].exists_one(given, given)'
                              message: a mount must have exactly one of configMap, secret and scratch
                          properties:
                            path:
                              type: string
                              description: Absolute path of the folder, such as /etc/proxy. Up to 256 characters.
                              maxLength: 256
                              pattern: '^(/\.?[A-Za-z0-9_-][A-Za-z0-9._-]*)+$'
                            configMap:
                              type: string
                              description: A ConfigMap in the namespace of each cluster, such as proxy-settings. The folder is empty while it is missing.
                              pattern: '^[a-z0-9.-]{1,253}$'
                            secret:
                              type: string
                              description: >-
                                A Secret in the namespace of each cluster, such as proxy-login. The folder is empty while it is missing. Up to 253 characters.
                              maxLength: 253
                              pattern: '^[a-z0-9.-]+$'
                              x-kubernetes-validations:
                                - rule: '!self.matches(''-(internal|internal-rotation|access|mounted|acl|operator-auth)$'')'
                                  messageExpression: >-
                                    'secret is \'' + self + '\', but Secrets whose names end in -internal, -internal-rotation, -access, -mounted, -acl or -operator-auth are reserved for the operator'
                                  message: Secrets whose names end in -internal, -internal-rotation, -access, -mounted, -acl or -operator-auth are reserved for the operator
                            scratch:
                              type: string
                              description: Size of a writable folder in Mi or Gi, such as 16Mi. Its files count as memory of the sidecar.
                              pattern: '^[1-9][0-9]{0,5}[MG]i$'
                valkey:
                  type: object
                  nullable: true
                  description: >-
                    Server directives as in valkey.conf, each as a name and its value. If maxmemory is not set, it is 70 % of the
                    pod's memory. Up to 256 entries. Example: {maxmemory-policy: allkeys-lru}
                  maxProperties: 256
                  # YAML reads yes as a boolean, and a schema can allow that beside text only by naming no type. Rules of a
                  # schema can't see such values, so the ValidatingAdmissionPolicy in operator.yaml checks them.
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                acl:
                  type: array
                  nullable: true
                  description: >-
                    Users of every cluster with this ValkeyConfig, in addition to the cluster's own users. If it is set, it replaces
                    the whole list of the base. Up to 256 items.
                  maxItems: 256
                  # Server-side apply would drop a list of the type map when it becomes empty, and the base's users would come back.
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                    - rule: self.all(user, self.exists_one(other, other.username == user.username))
                      message: a username may appear only once in acl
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
            status:
              type: object
              description: How far changes have reached the clusters that use this ValkeyConfig, directly or through baseRef.
              properties:
                state:
                  type: string
                  description: Complete, Updating, Waiting or Failed.
                message:
                  type: string
                  description: Which cluster to look at first. Empty if the state is Complete.
                progress:
                  type: string
                  description: The clusters that have all changes, and all clusters, such as 3/10.
                updated:
                  type: integer
                  description: Number of clusters that have all changes.
                updatedClusters:
                  type: array
                  description: The first 100 of them, as namespace/name, in the order of their turns.
                  items: {type: string}
                updating:
                  type: integer
                  description: Number of clusters that are getting a change.
                updatingClusters:
                  type: array
                  description: The first 100 of them, as namespace/name, in the order of their turns.
                  items: {type: string}
                waiting:
                  type: integer
                  description: Number of clusters that have not begun, or that are Invalid for another reason.
                waitingClusters:
                  type: array
                  description: The first 100 of them, as namespace/name, in the order of their turns.
                  items: {type: string}
                failed:
                  type: integer
                  description: Number of clusters that have failed with a change.
                failedClusters:
                  type: array
                  description: The first 100 of them, as namespace/name, in the order of their turns.
                  items: {type: string}
                conditions:
                  type: array
                  description: The condition RolledOut, for kubectl wait.
                  items:
                    type: object
                    properties:
                      type: {type: string, description: RolledOut.}
                      status: {type: string, description: True if the state is Complete.}
                      observedGeneration: {type: integer, description: The generation of the ValkeyConfig that the status describes.}
                      reason: {type: string, description: The state.}
                      message: {type: string, description: The message.}
