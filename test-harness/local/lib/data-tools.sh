# shellcheck shell=bash
# What the tests of backups, restores and imports need beside Valkey: two S3 servers, and Redis to move in from.

SEAWEEDFS=seaweedfs=4.18
MINIO=minio-server=2025.01.20.14.49.07
RCLONE=rclone=1.73.3 # the peer in the benchmark of backups

# The oldest and the newest release that an import is tested with.
REDIS_VERSIONS=(6.2.6 8.8.0)

ensure_data_tools() {
    local version
    step "SeaweedFS, MinIO and Redis"
    ensure_conda "$SEAWEEDFS"
    ensure_conda "$MINIO"
    for version in "${REDIS_VERSIONS[@]}"; do ensure_conda "redis-server=$version"; done
    step_done "Redis ${REDIS_VERSIONS[*]}"
}

# export_data_tools: the paths of the programs. A test that needs one fails if it is not there.
export_data_tools() {
    VALKEY_OPERATOR_IT_WEED=$(conda_folder "$SEAWEEDFS")/bin/weed
    VALKEY_OPERATOR_IT_MINIO=$(conda_folder "$MINIO")/bin/minio
    VALKEY_OPERATOR_IT_REDIS_OLDEST=$(conda_folder "redis-server=${REDIS_VERSIONS[0]}")/bin/redis-server
    VALKEY_OPERATOR_IT_REDIS_NEWEST=$(conda_folder "redis-server=${REDIS_VERSIONS[1]}")/bin/redis-server
    export VALKEY_OPERATOR_IT_WEED VALKEY_OPERATOR_IT_MINIO VALKEY_OPERATOR_IT_REDIS_OLDEST VALKEY_OPERATOR_IT_REDIS_NEWEST
}
