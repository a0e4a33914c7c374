import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Cluster, Redis } from "ioredis";

const env = process.env;
const address = { host: env.VALKEY_HOST, port: Number(env.VALKEY_PORT) };
const options = { username: env.VALKEY_USER, password: env.VALKEY_PASSWORD, socketTimeout: 2000, connectTimeout: 1000 };
if (env.VALKEY_TLS === "true") {
  options.tls = { ca: readFileSync(env.VALKEY_CA) };
}

// By default, Cluster replaces the host name with an IP address, which the certificate does not contain.
const dnsLookup = (host, done) => done(null, host);
const client = env.VALKEY_MODE === "Cluster"
  ? new Cluster([address], { redisOptions: options, dnsLookup })
  : new Redis({ ...address, ...options });
client.on("error", (error) => console.error(error.message));

for (let round = 0; round < Number(env.ROUNDS ?? 1); round++) {
  try {
    await client.set("app:{hello}:node", "hello from Node.js");
    console.log(await client.get("app:{hello}:node"));
  } catch (error) {
    console.error(error.message);
  }
  await sleep(100);
}
await client.quit();
