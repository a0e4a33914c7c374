"""Data of mixed types, as a shop has it."""

# Each call adds 100 customers. A server skips the keys of other shards.
FILL = """#!lua flags=allow-cross-slot-keys
local function text(bytes) return string.rep('x', bytes) end
for n = ARGV[1] * 100, ARGV[1] * 100 + 99 do
  local function add(command, kind, count, words)
    local all = {}
    for i = 1, count do for _, word in ipairs(words(i)) do all[#all + 1] = word end end
    return redis.pcall(command, kind .. ':' .. n, unpack(all))
  end
  for i = 1, 20 do redis.pcall('SET', 'flag:' .. n .. ':' .. i, text(100)) end
  for i = 1, 5 do redis.pcall('SET', 'session:' .. n .. ':' .. i, text(1000), 'EX', 100000) end
  redis.pcall('SET', 'page:' .. n, text(10000))
  add('HSET', 'profile', 20, function(i) return {'field' .. i, text(50)} end)
  add('RPUSH', 'jobs', 20, function() return {text(200)} end)
  add('SADD', 'tags', 20, function(i) return {'tag' .. i} end)
  add('ZADD', 'scores', n % 10 == 0 and 200 or 20, function(i) return {i, 'player' .. i} end)
  for _ = 1, 5 do redis.pcall('XADD', 'events:' .. n, '*', 'body', text(200)) end
end
"""
