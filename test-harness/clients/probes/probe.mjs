// The probe of ioredis, node-redis and BullMQ.
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

const KEYS = Array.from({ length: 8 }, (_, number) => `app:{${number}}`);
const LIST = process.env.PROBE_LIST;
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

async function produce(busy, idle, pause) {
  createInterface({ input: process.stdin }).on("line", () => succeed("idle", idle));
  for (;;) {
    await succeed("busy", busy);
    await sleep(pause);
  }
}

async function probe(connect, pop, subscribe) {
  const open = (way) => succeed(way, async () => (await connect(way === "subscribed" ? false : undefined)).on("error", complain(way)));
  const [busy, idle, blocked, subscribed] = await Promise.all(["busy", "idle", "blocked", "subscribed"].map(open));
  const write = (client, way) => async () => {
    for (const key of KEYS) await client.set(key, way);
    ok(way);
  };
  await succeed("subscribed", () => subscribe(subscribed, () => ok("subscribed")));
  produce(write(busy, "busy"), write(idle, "idle"), 300);
  for (;;) {
    if (await succeed("blocked", () => pop(blocked))) ok("blocked");
  }
}

if (process.argv[2] === "ioredis") {
  const { connect } = await import("./with_ioredis.mjs");
  await probe(connect, (client) => client.blpop(LIST, 1), (client, heard) => client.on("message", heard).subscribe(CHANNEL));
} else if (process.argv[2] === "node-redis") {
  const { connect } = await import("./with_node_redis.mjs");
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
  await produce(producer("busy"), producer("idle"), 1000);
}
