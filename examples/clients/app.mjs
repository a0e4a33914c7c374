import { readFileSync } from "node:fs";
import { Cluster, Redis } from "ioredis";

const env = process.env;
const address = { host: env.VALKEY_HOST, port: Number(env.VALKEY_PORT) };
const options = { username: env.VALKEY_USER, password: env.VALKEY_PASSWORD };
if (env.VALKEY_TLS === "true") {
  options.tls = { ca: readFileSync(env.VALKEY_CA) };
}

// By default, Cluster replaces the host name with an IP address, which the certificate does not contain.
const dnsLookup = (host, done) => done(null, host);
const client = env.VALKEY_MODE === "Cluster"
  ? new Cluster([address], { redisOptions: options, dnsLookup })
  : new Redis({ ...address, ...options });

await client.set("app:node", "hello from Node.js");
console.log(await client.get("app:node"));
await client.quit();
