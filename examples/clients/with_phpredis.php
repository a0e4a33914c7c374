<?php

function connect(?bool $sharded = null): Redis|RedisCluster
{
    [$host, $port, $folder] = [getenv('VALKEY_HOST'), (int) getenv('VALKEY_PORT'), getenv('VALKEY_LOGIN')];
    $login = [file_get_contents("$folder/username"), file_get_contents("$folder/password")];
    $tls = getenv('VALKEY_TLS') === 'true' ? ['cafile' => getenv('VALKEY_CA')] : null;
    if ($sharded ?? getenv('VALKEY_MODE') === 'Cluster') {
        return new RedisCluster(null, ["$host:$port"], timeout: 1, read_timeout: 2, auth: $login, context: $tls);
    }
    $options = ['host' => $host, 'port' => $port, 'auth' => $login, 'connectTimeout' => 1, 'readTimeout' => 2];
    return new Redis($tls ? $options + ['ssl' => $tls] : $options);
}
