# Optional. Keeps the operator's writes to its own objects, and its pods to the Pod Security Standard "restricted".
# docs/user/SECURITY_MODEL.md says what this policy does not stop.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: valkey-operator-confinement
  labels:
    app.kubernetes.io/name: valkey-operator
spec:
  failurePolicy: Fail
  matchConstraints:
    # ValkeyNodes, ValkeyBackups and the statuses of the operator's own kinds are not listed, because it may write all of them.
    resourceRules:
      - apiGroups: [""]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        resources: [pods, pods/resize, persistentvolumeclaims, services, configmaps, secrets, events]
      - {apiGroups: [discovery.k8s.io], apiVersions: ["*"], operations: [CREATE, UPDATE, DELETE], resources: [endpointslices]}
      - {apiGroups: [policy], apiVersions: ["*"], operations: [CREATE, UPDATE, DELETE], resources: [poddisruptionbudgets]}
      - {apiGroups: [networking.k8s.io], apiVersions: ["*"], operations: [CREATE, UPDATE, DELETE], resources: [networkpolicies]}
      - {apiGroups: [valkey.gomomento.com], apiVersions: ["*"], operations: [UPDATE], resources: [valkeyclusters]}
      # RBAC limits all other writes of Leases to one name.
      - {apiGroups: [coordination.k8s.io], apiVersions: ["*"], operations: [CREATE], resources: [leases]}
  matchConditions:
    # If the operator runs in another namespace, change it here. Otherwise the policy applies to nobody.
    - name: operator
      expression: request.userInfo.username == 'system:serviceaccount:valkey-operator:valkey-operator'
  variables:
    - {name: resource, expression: request.resource.resource}
    - {name: creates, expression: request.operation == 'CREATE'}
    - {name: updates, expression: request.operation == 'UPDATE'}
    - {name: deletes, expression: request.operation == 'DELETE'}

    # An existing object is judged as it was before the write. So the operator cannot take an object by labelling it.
    - {name: judged, expression: "variables.creates ? object : oldObject"}
    # Retained claims and the objects of a restored namespace have only a label. Movers and volume readers have the second one.
    - name: labelled
      expression: >-
        variables.judged.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'valkey-operator'
        || variables.resource == 'pods' && variables.judged.metadata.?labels[?'valkey.gomomento.com/mover-of'].hasValue()
    # Objects of v0.6, and objects that have lost their labels, have only an owner. A ValkeyNode owns a pod of v0.6.
    - name: owned
      expression: >-
        variables.judged.metadata.?ownerReferences.orValue([]).exists(owner,
        owner.apiVersion.startsWith('valkey.gomomento.com/') && owner.kind in ['ValkeyCluster', 'ValkeyNode'])
    # A retained claim that has lost its labels has only this annotation.
    - name: annotated
      expression: >-
        variables.resource == 'persistentvolumeclaims'
        && variables.judged.metadata.?annotations[?'valkey.gomomento.com/cluster-uid'].hasValue()

    # Pods of v0.6 are not "restricted", and the operator must still label them. So only new pods are checked.
    - {name: newPod, expression: variables.creates && variables.resource == 'pods'}
    - {name: containers, expression: "object.spec.containers + object.spec.?initContainers.orValue([])"}
    - {name: podContext, expression: "object.spec.?securityContext.orValue({})"}
    - {name: containerContexts, expression: "variables.containers.map(container, container.?securityContext.orValue({}))"}
    - {name: allContexts, expression: "variables.containerContexts + [variables.podContext]"}
    - {name: volumes, expression: "object.spec.?volumes.orValue([])"}
    # The webhooks of EKS, AKS and Linkerd add tokens with these audiences. The API server does not accept such tokens.
    # Istio's 'istio-ca' is left out, because its guide for kOps has the API server accept that audience.
    - name: tokenAudiences
      expression: "['sts.amazonaws.com', 'pods.eks.amazonaws.com', 'api://AzureADTokenExchange', 'identity.l5d.io']"

  # The operator creates a pod again with other ids if a refusal names runAsUser, runAsGroup or fsGroup. So no message names them.
  validations:
    - message: "own-objects: the operator may write only objects that belong to a Valkey cluster"
      reason: Forbidden
      expression: >-
        variables.resource in ['events', 'leases', 'valkeyclusters']
        || variables.labelled
        || !variables.creates && (variables.owned || variables.annotated)

    - message: "kube-system: the operator may create nothing in the namespace kube-system"
      reason: Forbidden
      # An Event can still tell the owner of a ValkeyCluster in that namespace what is wrong. The operator itself may run there.
      expression: "!variables.creates || request.namespace != 'kube-system' || variables.resource in ['events', 'leases']"

    - message: "cluster-spec: the operator may not change the spec or the owners of a ValkeyCluster"
      reason: Forbidden
      expression: >-
        variables.resource != 'valkeyclusters'
        || object.spec == oldObject.spec
        && object.metadata.?ownerReferences.orValue([]) == oldObject.metadata.?ownerReferences.orValue([])

    - message: "events: the operator may write only Events about ValkeyClusters"
      reason: Forbidden
      expression: >-
        variables.resource != 'events'
        || [object, oldObject].all(event, event == null || event.involvedObject.?kind.orValue('') == 'ValkeyCluster')

    - message: "lease: the operator may create only the Lease valkey-operator"
      reason: Forbidden
      expression: variables.resource != 'leases' || object.metadata.name == 'valkey-operator'

    # Kubernetes would fill a Secret of the type service-account-token with the token of any ServiceAccount. A type never changes.
    - message: "secret-type: the operator may create only Secrets of the types Opaque and servicebinding.io/redis"
      reason: Forbidden
      expression: >-
        variables.resource != 'secrets' || !variables.creates || object.type in ['Opaque', 'servicebinding.io/redis']

    # With externalIPs, a Service receives the traffic that pods send to any address. Values that others have set may stay.
    - message: "service-addresses: the operator may not set externalIPs or externalName in a Service"
      reason: Forbidden
      expression: >-
        variables.resource != 'services' || variables.deletes
        || ['externalIPs', 'externalName'].all(field, !(field in object.spec)
        || variables.updates && field in oldObject.spec && object.spec[field] == oldObject.spec[field])

    - message: >-
        slice-service: an EndpointSlice of the operator must belong to a Service whose name ends in -primary, -replicas or -external,
        unless it has no ports and the name {service}-addresses
      reason: Forbidden
      expression: >-
        variables.resource != 'endpointslices' || variables.deletes
        || object.metadata.?labels[?'kubernetes.io/service-name'].orValue('').matches('^$|-(primary|replicas|external)$')
        || object.metadata.name == object.metadata.labels['kubernetes.io/service-name'] + '-addresses'
        && (!has(object.ports) || object.ports == null || size(object.ports) == 0)

    - message: "budget-selector: a PodDisruptionBudget of the operator may select only the operator's pods"
      reason: Forbidden
      expression: >-
        variables.resource != 'poddisruptionbudgets' || variables.deletes
        || object.spec.?selector.?matchLabels[?'app.kubernetes.io/managed-by'].orValue('') == 'valkey-operator'
        || variables.updates && object.spec.?selector.orValue({}) == oldObject.spec.?selector.orValue({})

    - message: "policy-selector: a NetworkPolicy of the operator may select only the operator's pods"
      reason: Forbidden
      expression: >-
        variables.resource != 'networkpolicies' || variables.deletes
        || object.spec.?podSelector.?matchLabels[?'app.kubernetes.io/managed-by'].orValue('') == 'valkey-operator'

    # The operator recognizes this rule by its name, and replaces a pod whose image a mutating webhook would change.
    - message: "pod-images: the operator may not change the images of an existing pod"
      reason: Forbidden
      expression: >-
        variables.resource != 'pods' || !variables.updates
        || variables.containers.map(container, container.image)
        == (oldObject.spec.containers + oldObject.spec.?initContainers.orValue([])).map(container, container.image)

    # "restricted" allows tokens, but a token would give the pod all rights of any ServiceAccount of its namespace.
    - message: "pod-token: a pod of the operator may have no token for the Kubernetes API, and other tokens only with a listed audience"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || !object.spec.?automountServiceAccountToken.orValue(true)
        && variables.volumes.all(volume, volume.?projected.?sources.orValue([]).all(source,
        !has(source.serviceAccountToken) || source.serviceAccountToken.?audience.orValue('') in variables.tokenAudiences))

    # The remaining rules are the Pod Security Standard "restricted" for Linux, as of Kubernetes 1.34.
    - message: "restricted-host: a pod of the operator may not use the network, the ports, the processes or the IPC of its Kubernetes node"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || !object.spec.?hostNetwork.orValue(false) && !object.spec.?hostPID.orValue(false) && !object.spec.?hostIPC.orValue(false)
        && variables.containers.all(container, container.?ports.orValue([]).all(port, port.?hostPort.orValue(0) == 0))
        && variables.allContexts.all(context, !context.?windowsOptions.?hostProcess.orValue(false))

    - message: "restricted-probes: the probes and lifecycle hooks in a pod of the operator may not name a host"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || variables.containers.all(container,
        [container.?livenessProbe, container.?readinessProbe, container.?startupProbe,
        container.?lifecycle.?postStart, container.?lifecycle.?preStop].all(handler,
        handler.?httpGet.?host.orValue('') == '' && handler.?tcpSocket.?host.orValue('') == ''))

    - message: "restricted-volumes: a pod of the operator may have only the volume types that Pod Security restricted allows"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || variables.volumes.all(volume,
        ['configMap', 'csi', 'downwardAPI', 'emptyDir', 'ephemeral', 'persistentVolumeClaim', 'projected', 'secret']
        .exists(source, source in volume))

    - message: "restricted-privileges: each container must be unprivileged, forbid privilege escalation, and keep the default /proc"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || variables.containerContexts.all(context, !context.?privileged.orValue(false)
        && !context.?allowPrivilegeEscalation.orValue(true) && context.?procMount.orValue('Default') == 'Default')

    - message: "restricted-capabilities: each container must drop ALL capabilities, and may add only NET_BIND_SERVICE"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || variables.containerContexts.all(context, 'ALL' in context.?capabilities.?drop.orValue([])
        && context.?capabilities.?add.orValue([]).all(added, added == 'NET_BIND_SERVICE'))

    - message: "restricted-user: each container must have runAsNonRoot, and may not run as user 0"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || variables.allContexts.all(context, context.?runAsNonRoot.orValue(true) && context.?runAsUser.orValue(1) != 0)
        && (has(variables.podContext.runAsNonRoot) || variables.containerContexts.all(context, has(context.runAsNonRoot)))

    - message: "restricted-seccomp: each container must have the seccomp profile RuntimeDefault or Localhost"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || variables.allContexts.all(context, context.?seccompProfile.?type.orValue('Localhost') in ['RuntimeDefault', 'Localhost'])
        && (has(variables.podContext.seccompProfile) || variables.containerContexts.all(context, has(context.seccompProfile)))

    - message: "restricted-apparmor: a pod of the operator may not turn AppArmor off"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || variables.allContexts.all(context, context.?appArmorProfile.?type.orValue('Localhost') in ['RuntimeDefault', 'Localhost'])
        && object.metadata.?annotations.orValue({}).all(name, !name.startsWith('container.apparmor.security.beta.kubernetes.io/')
        || object.metadata.annotations[name].matches('^(runtime/default|localhost/.*|)$'))

    - message: "restricted-selinux: a pod of the operator may have only a container's SELinux type, and no SELinux user or role"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || variables.allContexts.all(context,
        context.?seLinuxOptions.?type.orValue('') in ['', 'container_t', 'container_init_t', 'container_kvm_t', 'container_engine_t']
        && context.?seLinuxOptions.?user.orValue('') == '' && context.?seLinuxOptions.?role.orValue('') == '')

    - message: "restricted-sysctls: a pod of the operator may set only the sysctls that Kubernetes calls safe"
      reason: Forbidden
      expression: >-
        !variables.newPod
        || variables.podContext.?sysctls.orValue([]).all(sysctl, sysctl.name in [
        'kernel.shm_rmid_forced', 'net.ipv4.ip_local_port_range', 'net.ipv4.ip_local_reserved_ports',
        'net.ipv4.ip_unprivileged_port_start', 'net.ipv4.ping_group_range', 'net.ipv4.tcp_fin_timeout',
        'net.ipv4.tcp_keepalive_intvl', 'net.ipv4.tcp_keepalive_probes', 'net.ipv4.tcp_keepalive_time',
        'net.ipv4.tcp_rmem', 'net.ipv4.tcp_syncookies', 'net.ipv4.tcp_wmem'])
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: valkey-operator-confinement
  labels:
    app.kubernetes.io/name: valkey-operator
spec:
  policyName: valkey-operator-confinement
  validationActions: [Deny]
