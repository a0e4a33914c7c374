import { readFileSync } from "node:fs";
import { Redis } from "ioredis";
import timeouts from "./timeouts.js";

const env = process.env;
const currentFiles = () => ({
  username: readFileSync(`${env.VALKEY_LOGIN}/username`, "utf8"),
  password: readFileSync(`${env.VALKEY_LOGIN}/password`, "utf8"),
  tls: env.VALKEY_TLS === "true" ? { ca: readFileSync(env.VALKEY_CA) } : undefined,
});

// Give the result to a Queue or a Worker as its option "connection".
export function connect(more = {}) {
  const address = { host: env.VALKEY_HOST, port: Number(env.VALKEY_PORT) };
  const client = new Redis({ ...address, ...timeouts, ...more, ...currentFiles(), maxRetriesPerRequest: null, retryStrategy: () => 500 });
  client.duplicate = connect; // A worker waits for jobs on a duplicate, which must follow the files, too.
  return client.on("reconnecting", () => Object.assign(client.options, currentFiles()));
}
