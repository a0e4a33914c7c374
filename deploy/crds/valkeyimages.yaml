apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: valkeyimages.valkey.gomomento.com
  labels:
    app.kubernetes.io/part-of: valkey-operator
spec:
  group: valkey.gomomento.com
  scope: Cluster
  names:
    kind: ValkeyImage
    listKind: ValkeyImageList
    plural: valkeyimages
    singular: valkeyimage
    shortNames: [vki]
    categories: [valkey]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: Repository, type: string, jsonPath: .spec.repository}
        - {name: Tag, type: string, jsonPath: .spec.tag}
        - {name: Version, type: string, jsonPath: .spec.version}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: Digest, type: string, jsonPath: .spec.digest, priority: 1}
      schema:
        openAPIV3Schema:
          type: object
          description: A registered server image. Clusters can only run registered images.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              required: [repository, version]
              x-kubernetes-validations:
                - rule: has(self.tag) != has(self.digest)
                  messageExpression: >-
                    has(self.tag)
                    ? 'tag is \'' + self.tag + '\' and digest is \'' + self.digest + '\', but only one of them may be set'
                    : 'tag and digest are missing; set one of them'
                  message: set either tag or digest
              properties:
                repository:
                  type: string
                  description: >-
                    Registry and repository, such as docker.io/valkey/valkey. Up to 255 characters.
                  minLength: 1
                  maxLength: 255
                  x-kubernetes-validations:
                    - rule: >-
                        self.matches('^[a-zA-Z0-9][a-zA-Z0-9.-]*(:[0-9]+)?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*$')
                      messageExpression: >-
                        'repository is \'' + self + '\', but it must be a repository without tag or digest, such as docker.io/valkey/valkey'
                      message: repository must be a repository without tag or digest, such as docker.io/valkey/valkey
                tag:
                  type: string
                  description: >-
                    Tag in the repository. Set either a tag or a digest. Up to 128 characters. Example: 9.1.2
                  minLength: 1
                  maxLength: 128
                  x-kubernetes-validations:
                    - rule: self.matches('^[A-Za-z0-9_][A-Za-z0-9_.-]*(@sha256:[0-9a-f]{64})?$')
                      messageExpression: >-
                        'tag is \'' + self + '\', but a tag may contain only letters, digits, \'_\', \'.\' and \'-\', such as 9.1.2'
                      message: a tag may contain only letters, digits, '_', '.' and '-', such as 9.1.2
                digest:
                  type: string
                  description: >-
                    Digest in the repository. Unlike a tag, it always means the same image. Set either a tag or a digest. Up to 128
                    characters. Example: sha256: and 64 hex digits
                  minLength: 1
                  maxLength: 128
                  x-kubernetes-validations:
                    - rule: self.matches('^sha256:[0-9a-f]{64}$')
                      messageExpression: >-
                        'digest is \'' + self + '\', but it must be sha256: and 64 lower-case hex digits'
                      message: 'digest must be sha256: and 64 lower-case hex digits'
                version:
                  type: string
                  description: >-
                    Version of the valkey-server in the image, as major.minor or major.minor.patch. Clusters can run 8.0 to 9.x. Up
                    to 64 characters. Example: 9.1.2
                  minLength: 1
                  maxLength: 64
                  x-kubernetes-validations:
                    - rule: >-
                        self.matches('^(0|[1-9][0-9]{0,3})[.](0|[1-9][0-9]{0,3})([.](0|[1-9][0-9]{0,3}))?([-+][0-9A-Za-z.+-]+)?$')
                      messageExpression: >-
                        'version is \'' + self + '\', but it must be major.minor or major.minor.patch, such as 9.1.2'
                      message: version must be major.minor or major.minor.patch, such as 9.1.2
                modules:
                  type: array
                  nullable: true
                  description: >-
                    Modules in the image that each server loads, in this order. A change replaces the pods. Up to 16 items.
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    anyOf: [{enum: ['an object, such as {name: NAME, path: PATH}']}, {not: {minProperties: 1, maxProperties: 0}}]
                    required: [name, path]
                    properties:
                      name:
                        type: string
                        description: >-
                          Name of the module as MODULE LIST shows it, such as json. Up to 64 characters.
                        minLength: 1
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches('^[A-Za-z0-9_.-]+$')
                            messageExpression: >-
                              'name is \'' + self + '\', but it may contain only letters, digits, \'_\', \'.\' and \'-\', such as json'
                            message: name may contain only letters, digits, '_', '.' and '-', such as json
                      path:
                        type: string
                        description: >-
                          Its file in the image, such as /usr/lib/valkey/libjson.so. Up to 512 characters.
                        minLength: 1
                        maxLength: 512
                        x-kubernetes-validations:
                          - rule: self.matches('^/[^[:cntrl:]]*$')
                            messageExpression: >-
                              'path is \'' + self + '\', but it must be an absolute path, such as /usr/lib/valkey/libjson.so'
                            message: path must be an absolute path, such as /usr/lib/valkey/libjson.so
                      args:
                        type: array
                        nullable: true
                        description: >-
                          What the module gets when it is loaded. Each item is one argument, also if it has spaces. Path and arguments
                          together may have 1,024 characters. Up to 64 items. Example: [--use-coordinator]
                        maxItems: 64
                        # YAML reads 8 as a number and yes as a boolean, and a schema can allow both beside text only by naming no type.
                        items:
                          x-kubernetes-preserve-unknown-fields: true
