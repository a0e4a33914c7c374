// The probe of ioredis, node-redis and BullMQ.
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

const KEYS = Array.from({ length: 8 }, (_, number) => `app:{${number}}`);
const LIST = process.env.PROBE_LIST;
const URI = process.env.PROBE_URI;
const SHARDED = process.env.VALKEY_MODE === "Cluster";
const CHANNEL = "app:news";
const FRESH_MILLIS = 5000;
const ok = (way) => console.log(`ok ${way}`);
const complain = (way) => (error) => console.log(`error ${way} ${error.name}: ${error.message}`);

async function succeed(way, deed) {
  for (;;) {
    try {
      return await deed();
    } catch (error) {
      complain(way)(error);
      await sleep(300);
    }
  }
}

async function produce(busy, idle) {
  createInterface({ input: process.stdin }).on("line", () => succeed("idle", idle));
  for (;;) {
    await succeed("busy", busy);
    await sleep(1000);
  }
}

async function probe(connect, pop, subscribe) {
  const open = (way) => succeed(way, async () => (await connect(way === "subscribed" ? false : undefined)).on("error", complain(way)));
  const write = (client, way) => async () => {
    for (const key of KEYS) await client.set(key, way);
    ok(way);
  };
  produce(write(await open("busy"), "busy"), write(await open("idle"), "idle"));
  if (URI) return;
  const [blocked, subscribed] = await Promise.all(["blocked", "subscribed"].map(open));
  await succeed("subscribed", () => subscribe(subscribed, () => ok("subscribed")));
  for (;;) {
    if (await succeed("blocked", () => pop(blocked))) ok("blocked");
  }
}

async function ioredisWithDefaults() {
  const { Cluster, Redis } = await import("ioredis");
  if (!SHARDED) return new Redis(URI);
  // Cluster drops the login of a URI. With TLS it connects only if it keeps the host name.
  const { hostname: host, port, username, password, protocol } = new URL(URI);
  const tls = protocol === "rediss:" ? {} : undefined;
  const names = tls && { dnsLookup: (name, done) => done(null, name) };
  return new Cluster([{ host, port: Number(port) }], { redisOptions: { username, password, tls }, ...names });
}

async function nodeRedisWithDefaults() {
  const { createClient, createCluster } = await import("redis");
  const { username, password, protocol } = new URL(URI);
  const defaults = { username, password, socket: { tls: protocol === "rediss:" } };
  const client = SHARDED ? createCluster({ rootNodes: [{ url: URI }], defaults }) : createClient({ url: URI });
  // Without a listener, the first broken connection ends the process.
  return client.on("error", () => {}).connect();
}

if (process.argv[2] === "ioredis") {
  const connect = URI ? ioredisWithDefaults : (await import("./with_ioredis.mjs")).connect;
  await probe(connect, (client) => client.blpop(LIST, 1), (client, heard) => client.on("message", heard).subscribe(CHANNEL));
} else if (process.argv[2] === "node-redis") {
  const connect = URI ? nodeRedisWithDefaults : (await import("./with_node_redis.mjs")).connect;
  await probe(connect, (client) => client.blPop(LIST, 1), (client, heard) => client.subscribe(CHANNEL, heard));
} else {
  const { connect } = await import("./bullmq_connection.mjs");
  const { Queue, Worker } = await import("bullmq");
  const work = async (job) => Date.now() < job.timestamp + FRESH_MILLIS && ok(job.name);
  new Worker("jobs", work, { connection: connect() }).on("error", complain("busy"));
  const producer = (way) => {
    const queue = new Queue("jobs", { connection: connect() }).on("error", complain(way));
    return () => queue.add(way, {}, { removeOnComplete: true });
  };
  await produce(producer("busy"), producer("idle"));
}
