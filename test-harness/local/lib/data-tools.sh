# shellcheck shell=bash
# What the tests of backups, restores and imports need beside Valkey: an S3 server, and Redis to move in from.

SEAWEEDFS=seaweedfs=4.18

# The oldest and the newest release that an import is tested with.
REDIS_VERSIONS=(6.2.6 8.8.0)

ensure_data_tools() {
    local version
    step "SeaweedFS and Redis"
    ensure_conda "$SEAWEEDFS"
    for version in "${REDIS_VERSIONS[@]}"; do ensure_conda "redis-server=$version"; done
    step_done "Redis ${REDIS_VERSIONS[*]}"
}

# export_data_tools: the paths of the programs. A test that needs one fails if it is not there.
export_data_tools() {
    VALKEY_OPERATOR_IT_WEED=$(conda_folder "$SEAWEEDFS")/bin/weed
    VALKEY_OPERATOR_IT_REDIS_OLDEST=$(conda_folder "redis-server=${REDIS_VERSIONS[0]}")/bin/redis-server
    VALKEY_OPERATOR_IT_REDIS_NEWEST=$(conda_folder "redis-server=${REDIS_VERSIONS[1]}")/bin/redis-server
    export VALKEY_OPERATOR_IT_WEED VALKEY_OPERATOR_IT_REDIS_OLDEST VALKEY_OPERATOR_IT_REDIS_NEWEST
}
