require "redis"
require "redis-clustering"

def connect(sharded: ENV["VALKEY_MODE"] == "Cluster")
  login = ->(key) { File.read("#{ENV["VALKEY_LOGIN"]}/#{key}") }
  options = { username: login.("username"), password: ->(_) { login.("password") }, connect_timeout: 1, timeout: 2 }
  if ENV["VALKEY_TLS"] == "true"
    roots = OpenSSL::X509::Store.new.add_file(ENV["VALKEY_CA"])
    # A refused certificate makes the client read the CA again, so its next attempt follows a new one.
    options[:ssl_params] = { cert_store: roots, verify_callback: ->(valid, _) { roots.add_file(ENV["VALKEY_CA"]) unless valid; valid } }
  end
  return Redis.new(url: ENV["VALKEY_URL"], **options) unless sharded

  Redis::Cluster.new(nodes: [ENV["VALKEY_URL"]], **options)
end
