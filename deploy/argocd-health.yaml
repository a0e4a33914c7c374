# Add these keys to the ConfigMap argocd-cm. Flux needs nothing for a ValkeyCluster, because it reads the conditions.
resource.customizations.health.valkey.gomomento.com_ValkeyCluster: |
  local status = obj.status or {}
  if status.observedGeneration ~= obj.metadata.generation then
    return {status = "Progressing", message = "the operator has not seen this spec yet"}
  end
  local data = status.restore or status.import or {}
  if data.state == "Failed" then
    return {status = "Degraded", message = data.message}
  end
  if data.state == "Following" and status.state == "Creating" then
    return {status = "Suspended", message = "the import follows its source until spec.bootstrap.import.cutOver is true"}
  end
  if data.state == "Scanned" and status.state == "Creating" then
    return {status = "Suspended", message = "the import has scanned its source, and waits until spec.bootstrap.import.cutOver is true"}
  end
  for _, condition in ipairs(status.conditions or {}) do
    if condition.type == "Stalled" and condition.status == "False" then
      return {status = "Progressing", message = status.message}
    end
  end
  local health = {Active = "Healthy", Invalid = "Degraded", Failed = "Degraded"}
  return {status = health[status.state] or "Progressing", message = status.message}
resource.customizations.health.valkey.gomomento.com_ValkeyBackup: |
  local status = obj.status or {}
  local health = {Completed = "Healthy", Failed = "Degraded"}
  return {status = health[status.state] or "Progressing", message = status.message}
