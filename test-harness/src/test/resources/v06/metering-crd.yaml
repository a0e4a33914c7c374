# Stands for the CRD of v0.9, whose fields are not documented.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: valkeymeteringrecords.valkey.gomomento.com}
spec:
  group: valkey.gomomento.com
  scope: Namespaced
  names: {kind: ValkeyMeteringRecord, plural: valkeymeteringrecords}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
