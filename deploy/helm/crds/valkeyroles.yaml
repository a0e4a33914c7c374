apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: valkeyroles.valkey.gomomento.com
  labels:
    app.kubernetes.io/part-of: valkey-operator
spec:
  group: valkey.gomomento.com
  scope: Cluster
  names:
    kind: ValkeyRole
    listKind: ValkeyRoleList
    plural: valkeyroles
    singular: valkeyrole
    shortNames: [vkr]
    categories: [valkey]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          description: A set of permissions. Users of any ValkeyCluster can refer to it.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              default: {}
              properties:
                categories:
                  type: array
                  nullable: true
                  description: >-
                    ACL categories, applied in this order and before the commands. Up to 64 items.
                  maxItems: 64
                  items:
                    type: object
                    anyOf: [{enum: ['an object, such as {name: read, access: allow}']}, {not: {minProperties: 1, maxProperties: 0}}]
                    required: [name, access]
                    properties:
                      name:
                        type: string
                        description: >-
                          Name of the category, such as read. Up to 64 characters.
                        minLength: 1
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches('^[A-Za-z0-9_-]+$') && !self.startsWith('-')
                            messageExpression: >-
                              'name is \'' + self + '\', but it must be the name of an ACL category without a sign, such as read'
                            message: name must be the name of an ACL category without a sign, such as read
                      access:
                        type: string
                        description: Whether commands of the category may be used.
                        enum: [allow, deny]
                commands:
                  type: array
                  nullable: true
                  description: >-
                    Commands, applied in this order and after the categories. Up to 512 items.
                  maxItems: 512
                  items:
                    type: object
                    anyOf: [{enum: ['an object, such as {name: get, access: allow}']}, {not: {minProperties: 1, maxProperties: 0}}]
                    required: [name, access]
                    x-kubernetes-validations:
                      - rule: '!has(self.subcommand) || !self.name.contains(''|'')'
                        fieldPath: .subcommand
                        messageExpression: >-
                          'subcommand is \'' + self.subcommand + '\' and name has one already; remove one of them'
                        message: name already has a subcommand; remove one of them
                    properties:
                      name:
                        type: string
                        description: >-
                          Name of the command, such as get, or command and subcommand, such as config|get. Up to 128 characters.
                        minLength: 1
                        maxLength: 128
                        x-kubernetes-validations:
                          - rule: >-
                              self.matches('^[A-Za-z0-9_.][A-Za-z0-9_.-]*([|][A-Za-z0-9_.:-]+)?$')
                            messageExpression: >-
                              'name is \'' + self + '\', but it must be a command or command|subcommand without a sign, such as get or config|get'
                            message: name must be a command or command|subcommand without a sign, such as get or config|get
                      subcommand:
                        type: string
                        description: >-
                          Subcommand, such as info for the command cluster. If it is not set, the rule applies to the whole command.
                          Up to 64 characters.
                        minLength: 1
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches('^[A-Za-z0-9_.:-]+$')
                            messageExpression: >-
                              'subcommand is \'' + self + '\', but it must be one word without a sign, such as info'
                            message: subcommand must be one word without a sign, such as info
                      access:
                        type: string
                        description: Whether the command may be used.
                        enum: [allow, deny]
