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
              required: [configRef]
              x-kubernetes-validations:
                - rule: has(self.tls) == has(oldSelf.tls)
                  fieldPath: .tls
                  messageExpression: >-
                    has(oldSelf.tls)
                    ? 'tls cannot be removed after the cluster was created; only its secretRef can be changed, and what is asked of clients'
                    : 'tls cannot be added after the cluster was created; create a new cluster with tls'
                  message: tls cannot be added or removed after the cluster was created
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
              properties:
                configRef:
                  type: string
                  description: >-
                    Name of the ValkeyConfig with the image, resources and directives of every pod. Up to 253 characters.
                    Example: small
                  minLength: 1
                  maxLength: 253
                mode:
                  type: string
                  description: >-
                    Cluster divides the data among shards, and needs clients that support Valkey Cluster. Standalone is one primary
                    with its replicas behind a Service, for every client. It cannot be changed. If it is not set, it is Cluster.
                  enum: [Cluster, Standalone]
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
                    Number of replicas in each shard, in addition to its primary. From 0 to 499. Default: 0. Example: 1
                  default: 0
                  minimum: 0
                  maximum: 499
                acl:
                  type: array
                  description: >-
                    Client users. If the list is empty, everybody who can reach the cluster may do everything. Otherwise the user
                    named default is off unless it is listed. Up to 256 items.
                  maxItems: 256
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [username]
                  items:
                    type: object
                    required: [username]
                    properties:
                      username:
                        type: string
                        description: >-
                          Name that clients log in with. Up to 128 characters. Example: shop
                        minLength: 1
                        maxLength: 128
                        x-kubernetes-validations:
                          - rule: '!(self in [''_operator'', ''_replication''])'
                            messageExpression: >-
                              'username is \'' + self + '\', but this name is reserved for the operator'
                            message: username is reserved for the operator
                          - rule: self.matches('^[!-~]+$')
                            messageExpression: >-
                              'username is \'' + self + '\', but a username may contain only visible ASCII characters and no spaces'
                            message: a username may contain only visible ASCII characters and no spaces
                      passwordHashes:
                        type: array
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
                        description: >-
                          Keys of Secrets in the cluster's namespace, each with a valid password. The operator follows their
                          changes. Up to 8 items.
                        maxItems: 8
                        items:
                          type: object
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
                      enabled:
                        type: boolean
                        description: >-
                          Set it to false to shut the user out and close its connections, without removing it from the list.
                          Default: true.
                      permissions:
                        type: array
                        description: >-
                          What the user may do. Each permission is independent of the others. Up to 32 items.
                        maxItems: 32
                        items:
                          type: object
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
                              description: >-
                                The keys that these commands may use. If the list is empty, only commands without keys work. Up to
                                64 items.
                              maxItems: 64
                              items:
                                type: object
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
                  description: >-
                    Encrypts every connection and closes the plain port. It can only be set when the cluster is created; the
                    Secret can be changed later.
                  required: [secretRef]
                  x-kubernetes-validations:
                    - rule: '!has(self.certificateUsers) || !self.certificateUsers || (has(self.clientAuth) && self.clientAuth != ''none'')'
                      message: certificateUsers is true, so clientAuth must be optional or required
                  properties:
                    secretRef:
                      type: string
                      description: >-
                        Name of a Secret of type kubernetes.io/tls in the same namespace, with tls.crt, tls.key and ca.crt. Up to
                        253 characters. Example: shop-tls
                      minLength: 1
                      maxLength: 253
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
                  description: Shapes the Services {cluster}-primary and {cluster}-replicas. It is only for mode Standalone.
                  x-kubernetes-validations:
                    - rule: "!has(self.loadBalancerSourceRanges) || self.loadBalancerSourceRanges.size() == 0 || has(self.type) && self.type == 'LoadBalancer'"
                      message: loadBalancerSourceRanges is allowed only with the type LoadBalancer
                  properties:
                    type:
                      type: string
                      description: >-
                        Type of both Services. If it is not set, it is ClusterIP. The other types need users with passwords.
                      enum: [ClusterIP, NodePort, LoadBalancer]
                    annotations: &serviceAnnotations
                      type: object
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
                      description: >-
                        Networks from which the load balancer accepts clients. If the list is empty, it accepts all. Up to 64 items.
                        Example: [203.0.113.0/24]
                      maxItems: 64
                      items:
                        type: string
                        format: cidr
                external:
                  type: object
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
                      description: Shapes the Service.
                      x-kubernetes-validations:
                        - rule: "!has(self.loadBalancerSourceRanges) || self.loadBalancerSourceRanges.size() == 0 || !has(self.type) || self.type == 'LoadBalancer'"
                          message: loadBalancerSourceRanges is allowed only with the type LoadBalancer
                      properties:
                        type:
                          type: string
                          description: >-
                            Type of the Service. If it is not set, it is LoadBalancer. With NodePort, its ports are also its node ports.
                            ClusterIP is for a gateway of your own.
                          enum: [ClusterIP, NodePort, LoadBalancer]
                        annotations: *serviceAnnotations
                        loadBalancerSourceRanges: *sourceRanges
                placement:
                  type: object
                  description: The zones and Kubernetes nodes that pods may run on.
                  properties:
                    zones:
                      type: array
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
                      description: >-
                        Taints that pods tolerate, as in the spec of a pod. Up to 64 items.
                      maxItems: 64
                      items:
                        type: object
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
                      description: As in the spec of a pod, on top of what the operator asks for. A change replaces the pods.
                      properties:
                        nodeAffinity:
                          type: object
                          description: Kubernetes nodes to run on.
                          properties:
                            requiredDuringSchedulingIgnoredDuringExecution:
                              type: object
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
                priorityClassName:
                  type: string
                  description: >-
                    PriorityClass of the pods that are created from now on. Up to 253 characters. Example: high
                  maxLength: 253
                imagePullSecrets:
                  type: array
                  description: >-
                    Secrets with which new pods pull their image. Up to 16 items.
                  maxItems: 16
                  items:
                    type: object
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
                  description: >-
                    Lets the operator choose the number of shards by the pods' utilization. Then spec.shards is only the
                    first size, and status.autoscaling has the present one.
                  required: [minShards, maxShards]
                  x-kubernetes-validations:
                    - rule: self.minShards <= self.maxShards
                      messageExpression: >-
                        'minShards is %d and maxShards is %d, but minShards must not be greater than maxShards'.format(
                        [self.minShards, self.maxShards])
                      message: minShards must not be greater than maxShards
                    - rule: has(self.targetMemoryPercent) || has(self.targetCpuPercent)
                      message: targetMemoryPercent and targetCpuPercent are missing; set at least one of them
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
                    scaleOut:
                      type: object
                      description: When to add shards.
                      properties:
                        stabilizationSeconds:
                          type: integer
                          format: int32
                          description: >-
                            How many seconds the need must last before a change; 0 to 86400, 60 if it is not set. Example: 300
                          minimum: 0
                          maximum: 86400
                        cooldownSeconds:
                          type: integer
                          format: int32
                          description: >-
                            How many seconds to wait after the last change; 0 to 86400, 120 if it is not set. Example: 600
                          minimum: 0
                          maximum: 86400
                    scaleIn:
                      type: object
                      description: When to remove shards.
                      properties:
                        disabled:
                          type: boolean
                          description: >-
                            If true, shards are never removed. Default: false.
                          default: false
                        stabilizationSeconds:
                          type: integer
                          format: int32
                          description: >-
                            How many seconds the need must last before a change; 0 to 86400, 900 if it is not set. Example: 300
                          minimum: 0
                          maximum: 86400
                        cooldownSeconds:
                          type: integer
                          format: int32
                          description: >-
                            How many seconds to wait after the last change; 0 to 86400, 900 if it is not set. Example: 600
                          minimum: 0
                          maximum: 86400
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
                selector:
                  type: string
                  description: Label selector for the pods of the primaries, one for each shard. Autoscalers count these pods.
                autoscaling:
                  type: object
                  description: The size that the operator has chosen. While spec.autoscaling is set, it counts in place of spec.shards.
                  properties:
                    shards:
                      type: integer
                      format: int32
                      description: Number of shards.
                    lastScaleTime:
                      type: string
                      format: date-time
                      description: When the last change began.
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
