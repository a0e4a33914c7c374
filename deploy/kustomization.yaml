apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - crds/valkeybackups.yaml
  - crds/valkeyclusters.yaml
  - crds/valkeyconfigs.yaml
  - crds/valkeyimages.yaml
  - crds/valkeynodes.yaml
  - crds/valkeyroles.yaml
  - operator.yaml
