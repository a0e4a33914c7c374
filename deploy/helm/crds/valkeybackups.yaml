apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: valkeybackups.valkey.gomomento.com
  labels:
    app.kubernetes.io/part-of: valkey-operator
spec:
  group: valkey.gomomento.com
  scope: Namespaced
  names:
    kind: ValkeyBackup
    listKind: ValkeyBackupList
    plural: valkeybackups
    singular: valkeybackup
    shortNames: [vkb]
    categories: [valkey]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: Cluster, type: string, jsonPath: .spec.clusterRef}
        - {name: State, type: string, jsonPath: .status.state}
        - {name: Keys, type: integer, jsonPath: .status.keys}
        - {name: Bytes, type: integer, jsonPath: .status.bytes}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: Taken, type: string, jsonPath: .status.takenAt, priority: 1}
        - {name: Location, type: string, jsonPath: .status.location, priority: 1}
        - {name: Message, type: string, jsonPath: .status.message, priority: 1}
      schema:
        openAPIV3Schema:
          type: object
          description: >-
            One backup of a ValkeyCluster. Create it to take a backup now. It outlives its cluster, and deleting it leaves its files
            in the store.
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              required: [clusterRef]
              x-kubernetes-validations:
                - rule: self.clusterRef == oldSelf.clusterRef
                  fieldPath: .clusterRef
                  messageExpression: >-
                    'clusterRef is \'' + self.clusterRef + '\', but it cannot be changed from \'' + oldSelf.clusterRef
                    + '\'; create a new ValkeyBackup'
                  message: clusterRef cannot be changed
              properties:
                clusterRef:
                  type: string
                  description: >-
                    Name of a ValkeyCluster in the same namespace. Its spec.backup says where the files go. Up to 57 characters.
                    Example: orders
                  minLength: 1
                  maxLength: 57
            status:
              type: object
              description: The state of the backup. Only the operator writes it.
              properties:
                state:
                  type: string
                  description: The state in one word. It is Running only while a mover runs. Only a Completed backup can be restored.
                  enum: [Pending, Running, Completed, Failed]
                message:
                  type: string
                  description: How far the backup is, what it waits for, or why it has failed.
                takenAt:
                  type: string
                  format: date-time
                  description: When the data was read from the servers.
                keys:
                  type: integer
                  format: int64
                  description: Number of keys in the backup.
                bytes:
                  type: integer
                  format: int64
                  description: Size of the backup in bytes.
                location:
                  type: string
                  description: Where the files are, for people to read.
                # It has no limits and no rules, so that a copy of the cluster's store is never refused.
                store:
                  type: object
                  description: The cluster's spec.backup.store when the backup began. A restore and retention use this copy.
                  properties:
                    s3:
                      type: object
                      description: A bucket of Amazon S3, or of a service that is compatible with it.
                      properties:
                        bucket: {type: string, description: Name of the bucket.}
                        prefix: {type: string, description: Folder in the bucket that holds the backup's folder.}
                        endpoint: {type: string, description: URL of the service.}
                        region: {type: string, description: Region of the bucket.}
                        pathStyle: {type: boolean, description: Whether the bucket's name is in the path of each URL.}
                        credentialsSecretRef:
                          type: object
                          description: The Secret with the credentials.
                          properties: &secretName
                            name: {type: string, description: Name of the Secret.}
                        caSecretRef:
                          type: object
                          description: The Secret with the endpoint's CA.
                          properties: *secretName
                        encryption:
                          type: object
                          description: The server-side encryption that the uploads asked for.
                          properties:
                            algorithm: {type: string, description: The value of the header x-amz-server-side-encryption.}
                            kmsKeyID: {type: string, description: The KMS key.}
                    volume:
                      type: object
                      description: A PersistentVolumeClaim.
                      properties:
                        claimName: {type: string, description: Name of the PersistentVolumeClaim.}
                serviceAccountName:
                  type: string
                  description: The cluster's spec.backup.serviceAccountName when the backup began.
                clusterUID:
                  type: string
                  description: UID of the ValkeyCluster. It tells this cluster from a later one with the same name.
                ancestry:
                  type: string
                  description: The operator's note of the earlier clusters whose data that ValkeyCluster continues.
                failures:
                  type: integer
                  format: int32
                  description: Number of attempts that have failed.
                retryAt:
                  type: string
                  format: date-time
                  description: When the next attempt begins, after a failure.
                leftovers:
                  type: boolean
                  description: Whether the operator has yet to delete files, because the backup has failed or expired.
