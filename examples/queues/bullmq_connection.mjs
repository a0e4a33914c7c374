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
  return new Redis({
    ...address, ...timeouts, ...more, ...currentFiles(), maxRetriesPerRequest: null,
    retryStrategy() {
      Object.assign(this, currentFiles()); // These are the connection's options, also in the duplicate on which a worker waits.
      return 500;
    },
  });
}
