-- Fills a database with each type in each encoding. What a release lacks is left out, by pcall. The TTLs end in the year 2096.
local call, try = redis.call, redis.pcall
local later = 4000000000000
local long = string.rep('compresses well ', 8)

call('SET', 'string', 'text')
call('SET', 'empty', '')
call('SET', '', 'the key has no name')
call('SET', 'binary\0\255\r\n', '\0\1\255\r\n')
call('SET', long, long)
call('SET', '{tag}a', 'a')
call('SET', '{}{tag}', 'the tag is empty')
for _, number in ipairs({'7', '-7', '300', '-300', '70000', '-70000', '9223372036854775807'}) do
    call('SET', number, number)
end
call('SET', 'expires', 'later')
call('PEXPIREAT', 'expires', later)
call('SETBIT', 'bitmap', 999999, 1)
call('PFADD', 'hyperloglog', 'a', 'b', 'c')
call('GEOADD', 'places', 13.36, 38.11, 'Palermo')

call('RPUSH', 'list', 'a', 1, -5000, 'b')
call('SADD', 'intset', 1, 2, 70000)
call('SADD', 'small set', 'a', 'b', 3)
call('ZADD', 'small zset', 1.5, 'a', '-inf', 'b', 3, 4)
call('HSET', 'small hash', 'a', 1, 'b', 'text')
call('PEXPIREAT', 'small hash', later + 1000000)
for i = 1, 140 do
    call('RPUSH', 'long list', long .. i)
    call('SADD', 'large set', 'm' .. i)
    call('ZADD', 'large zset', i / 4, 'm' .. i)
end
call('HSET', 'large hash', 'a', long, 'b', 2)

call('HSET', 'small ttls', 'a', 1, 'b', 'text', 'c', -4000, 'd', 30000, 'e', -8000000, 'f', 2000000000, 'g', '-9000000000', 5, '')
call('HSET', 'large ttls', 'a', long, 'b', 2, 'c', 3)
for _, key in ipairs({'small ttls', 'large ttls'}) do
    try('HPEXPIREAT', key, later, 'FIELDS', 1, 'a')
    try('HPEXPIREAT', key, later + 123456, 'FIELDS', 1, 'c')
end
call('HSET', 'ttl removed', 'a', 1, 'b', 2)
try('HPEXPIREAT', 'ttl removed', later, 'FIELDS', 1, 'a')
try('HPERSIST', 'ttl removed', 'FIELDS', 1, 'a')

for i = 1, 120 do
    call('XADD', 'stream', i .. '-1', 'n', i)
end
call('XDEL', 'stream', '50-1')
call('XGROUP', 'CREATE', 'stream', 'workers', 0)
call('XGROUP', 'CREATE', 'stream', 'idle', '$')
call('XREADGROUP', 'GROUP', 'workers', 'ann', 'COUNT', 3, 'STREAMS', 'stream', '>')
call('XREADGROUP', 'GROUP', 'workers', 'bob', 'COUNT', 3, 'STREAMS', 'stream', '>')
call('XACK', 'stream', 'workers', '2-1')
call('XCLAIM', 'stream', 'workers', 'bob', 0, '3-1')
call('XGROUP', 'CREATECONSUMER', 'stream', 'workers', 'eve')
try('XNACK', 'stream', 'workers', 'FAIL', 'IDS', 2, '5-1', '1-1')
call('XGROUP', 'CREATE', 'empty stream', 'waiting', '$', 'MKSTREAM')
try('XADD', 'produced once', 'IDMP', 'producer', 'first', '*', 'a', 1)
return 'OK'
