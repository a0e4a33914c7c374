<?php
// The probe of phpredis. PHP has no threads, so each way is a process.

require __DIR__ . '/with_phpredis.php';

const PAUSE_MICROSECONDS = 300_000;
define('URI', getenv('PROBE_URI'));

// phpredis refuses a URI with a login.
function withDefaults(): Redis|RedisCluster
{
    ['scheme' => $scheme, 'host' => $host, 'port' => $port, 'user' => $user, 'pass' => $password] = parse_url(URI);
    if (getenv('VALKEY_MODE') === 'Cluster') {
        return new RedisCluster(null, ["$host:$port"], auth: [$user, $password], context: $scheme === 'rediss' ? [] : null);
    }
    return new Redis(['host' => $scheme === 'rediss' ? "tls://$host" : $host, 'port' => $port, 'auth' => [$user, $password]]);
}

// The manual says to connect for each request. A client with its defaults is kept, as those of all other libraries are.
function succeed(string $way, callable $deed): void
{
    static $client = null;
    while (true) {
        try {
            $deed(URI ? $client ??= withDefaults() : connect($way === 'subscribed' ? false : null), $way);
            return;
        } catch (RedisException | RedisClusterException $error) {
            echo "error $way " . $error::class . ": {$error->getMessage()}\n";
            usleep(PAUSE_MICROSECONDS);
        }
    }
}

function write(Redis|RedisCluster $client, string $way): void
{
    foreach (range(0, 7) as $number) {
        $client->set("app:{{$number}}", $way) or throw new RedisException((string) $client->getLastError());
    }
    echo "ok $way\n";
    sleep(1);
}

// A failover can crash phpredis, so the manual says to restart a worker, as PHP-FPM does. Nothing restarts one with the defaults.
function forever(string $way, callable $deed): void
{
    if (pcntl_fork() !== 0) {
        return;
    }
    while (!URI && pcntl_fork() !== 0) {
        pcntl_wait($status);
        echo "error $way the process has ended with status $status\n";
        usleep(PAUSE_MICROSECONDS);
    }
    while (true) {
        succeed($way, $deed);
    }
}

forever('busy', write(...));
if (!URI) {
    forever('blocked', fn ($client) => $client->blPop([getenv('PROBE_LIST')], 1) and print "ok blocked\n");
    forever('subscribed', fn ($client) => $client->subscribe(['app:news'], fn () => print "ok subscribed\n"));
}
while (fgets(STDIN) !== false) {
    succeed('idle', write(...));
}
