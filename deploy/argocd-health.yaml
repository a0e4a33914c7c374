# Add this key to the ConfigMap argocd-cm. Flux needs nothing, because it reads the conditions.
resource.customizations.health.valkey.gomomento.com_ValkeyCluster: |
  local status = obj.status or {}
  if status.observedGeneration ~= obj.metadata.generation then
    return {status = "Progressing", message = "the operator has not seen this spec yet"}
  end
  local health = {Active = "Healthy", Invalid = "Degraded", Failed = "Degraded"}
  return {status = health[status.state] or "Progressing", message = status.message}
