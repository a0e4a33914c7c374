# The probe of redis-rb.
require_relative "with_redis_rb"

DEFAULTS = ENV["PROBE_URI"]
PAUSE_SECONDS = 0.3
CLIENTS = Hash.new do |clients, way|
  clients[way] = if DEFAULTS
    ENV["VALKEY_MODE"] == "Cluster" ? Redis::Cluster.new(nodes: [DEFAULTS]) : Redis.new(url: DEFAULTS)
  else
    way == "subscribed" ? connect(sharded: false) : connect
  end
end

def say(line) = $stdout.syswrite("#{line}\n")

def succeed(way)
  yield CLIENTS[way]
rescue StandardError => error
  say "error #{way} #{error.class}: #{error.message}"
  sleep PAUSE_SECONDS
  retry
end

def write(client, way)
  8.times { client.set("app:{#{it}}", way) }
  say "ok #{way}"
  sleep 1
end

def forever(way, &) = Thread.new { loop { succeed(way, &) } }

forever("busy") { write(it, "busy") }
unless DEFAULTS
  forever("blocked") { say "ok blocked" if it.blpop(ENV["PROBE_LIST"], timeout: 1) }
  forever("subscribed") { |client| client.subscribe_with_timeout(5, "app:news") { |on| on.message { say "ok subscribed" } } }
end
succeed("idle") { write(it, "idle") } while $stdin.gets
