import { readFileSync, watchFile } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { createClient, createCluster } from "redis";

const env = process.env;
const login = (key) => readFileSync(`${env.VALKEY_LOGIN}/${key}`, "utf8");
const socket = { connectTimeout: 1000, keepAliveInitialDelay: 2000, reconnectStrategy: () => 500 };
if (env.VALKEY_TLS === "true") {
  // Each new connection reads this array again.
  Object.assign(socket, { tls: true, ca: [readFileSync(env.VALKEY_CA)] });
  watchFile(env.VALKEY_CA, { persistent: false }, () => (socket.ca[0] = readFileSync(env.VALKEY_CA)));
}

// It keeps a list of slots with gaps for ever, if it asks while the shards come back one by one. Only connecting again renews that list.
async function closeGaps(cluster) {
  while (await sleep(5000, true, { ref: false }) && cluster.isOpen) {
    if (!cluster.slots.includes(undefined)) continue;
    cluster.destroy();
    while (!await cluster.connect().catch(() => sleep(500)));
  }
}

export async function connect(sharded = env.VALKEY_MODE === "Cluster") {
  const credentials = async () => ({ username: login("username"), password: login("password") });
  const options = {
    credentialsProvider: { type: "async-credentials-provider", credentials },
    // socketTimeout also ends an idle connection, so the pings must come sooner.
    socket: { ...socket, socketTimeout: 5000 },
    pingInterval: 2000,
  };
  // Without minimizeConnections, it waits for ever for a lost pod that the cluster still lists.
  const client = sharded
    ? createCluster({ rootNodes: [{ url: env.VALKEY_URL }], defaults: options, minimizeConnections: true })
    : createClient({ url: env.VALKEY_URL, ...options });
  // Without a listener, the first broken connection ends the process.
  await client.on("error", (error) => console.error(error.message || error)).connect();
  if (sharded) closeGaps(client);
  return client;
}
