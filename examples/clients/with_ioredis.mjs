import { readFileSync } from "node:fs";
import { Cluster, Redis } from "ioredis";

const env = process.env;
const currentFiles = () => ({
  username: readFileSync(`${env.VALKEY_LOGIN}/username`, "utf8"),
  password: readFileSync(`${env.VALKEY_LOGIN}/password`, "utf8"),
  tls: env.VALKEY_TLS === "true" ? { ca: readFileSync(env.VALKEY_CA) } : undefined,
});
const follow = (connection) => Object.assign(connection.options, currentFiles());

export function connect(sharded = env.VALKEY_MODE === "Cluster") {
  const address = { host: env.VALKEY_HOST, port: Number(env.VALKEY_PORT) };
  // Without disconnectTimeout, closing a connection in the middle of its TLS handshake can end the process.
  const options = { ...currentFiles(), connectTimeout: 1000, socketTimeout: 2000, keepAlive: 2000, disconnectTimeout: 0 };
  if (!sharded) {
    const client = new Redis({ ...address, ...options, retryStrategy: () => 500 });
    return client.on("reconnecting", () => follow(client));
  }
  // By default, Cluster replaces the host name with an IP address, which the certificate does not contain.
  const dnsLookup = (host, done) => done(null, host);
  const client = new Cluster([address], { redisOptions: options, dnsLookup, slotsRefreshInterval: 5000 });
  const followAll = () => client.nodes().forEach(follow);
  return client.on("+node", follow).on("refresh", followAll).on("node error", followAll);
}
