# Gives the cluster shop-valkey of this namespace the newest backup of the store that it was made from, every Monday.
# The Job fails unless the restore is complete, so it also proves that the backups can be restored.
apiVersion: batch/v1
kind: CronJob
metadata: {name: refresh-shop-valkey}
spec:
  schedule: "0 5 * * 1"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 14400
      template:
        spec:
          serviceAccountName: refresh-shop-valkey
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: refresh
              image: YOUR/IMAGE:TAG # one that you trust, with sh, date, sleep and kubectl
              command: [sh, -euc]
              args:
                - |
                  cluster=valkeycluster/shop-valkey
                  field() { kubectl get $cluster -o "jsonpath=$1"; }
                  request="source/@newest $(field '{.metadata.uid}') $(date -u +%Y-%m-%dT%H:%M:%SZ)"
                  kubectl annotate --overwrite $cluster "valkey.gomomento.com/restore=$request"
                  until case $(field '{.status.restoreRequest.request} {.status.restoreRequest.state}') in
                    "$request Completed" | "$request Failed") true ;;
                    *) false ;;
                  esac; do sleep 5; done
                  field '{.status.restoreRequest.message}{"\n"}'
                  [ "$(field '{.status.restoreRequest.state}')" = Completed ]
                  field 'The data is of {.status.restore.takenAt}{"\n"}'
                  # Otherwise the backup of the replaced data would never expire.
                  kubectl annotate "valkeybackup/$(field '{.status.restoreRequest.undoBackup}')" valkey.gomomento.com/keep=false
              resources:
                requests: {cpu: 50m, memory: 128Mi}
                limits: {memory: 128Mi}
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: refresh-shop-valkey}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: refresh-shop-valkey}
rules:
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeyclusters]
    resourceNames: [shop-valkey]
    verbs: [get, patch]
  - apiGroups: [valkey.gomomento.com]
    resources: [valkeybackups]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: refresh-shop-valkey}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: refresh-shop-valkey}
subjects:
  - {kind: ServiceAccount, name: refresh-shop-valkey}
