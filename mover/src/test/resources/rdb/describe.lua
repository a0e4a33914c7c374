-- Returns a line for each key of a server, which is the same on every release if the data is.
local call = redis.call

local function printable(text)
    return (string.gsub(text, '[^%w{}:.+-]', function(c) return string.format('%%%02x', string.byte(c)) end))
end

local function flat(value)
    if type(value) ~= 'table' then return printable(tostring(value)) end
    local parts = {}
    for i, part in ipairs(value) do parts[i] = flat(part) end
    return '[' .. table.concat(parts, ' ') .. ']'
end

local function named(pairs)
    local fields = {}
    for i = 1, #pairs, 2 do fields[pairs[i]] = pairs[i + 1] end
    return fields
end

local function sorted(list)
    for i, item in ipairs(list) do list[i] = flat(item) end
    table.sort(list)
    return table.concat(list, ' ')
end

local function hash(key)
    local fields = {}
    for field, value in pairs(named(call('HGETALL', key))) do
        local ttl = redis.pcall('HPEXPIRETIME', key, 'FIELDS', 1, field)
        fields[#fields + 1] = {field, value, string.format('%d', ttl[1] or -1)}
    end
    return sorted(fields)
end

local function stream(key)
    local parts = {redis.sha1hex(flat(call('XRANGE', key, '-', '+'))), named(call('XINFO', 'STREAM', key))['last-generated-id']}
    for _, group in ipairs(call('XINFO', 'GROUPS', key)) do
        group = named(group)
        parts[#parts + 1] = group['name'] .. '@' .. group['last-delivered-id']
        for _, consumer in ipairs(call('XINFO', 'CONSUMERS', key, group['name'])) do
            local name = named(consumer)['name']
            if name ~= 'released-by-xnack' then parts[#parts + 1] = name end
        end
        for _, entry in ipairs(call('XPENDING', key, group['name'], '-', '+', 1000)) do
            parts[#parts + 1] = {entry[1], entry[2] == '' and 'released-by-xnack' or entry[2], entry[4]}
        end
    end
    return flat(parts)
end

local contents = {
    string = function(key) return flat(call('GET', key)) end,
    list = function(key) return flat(call('LRANGE', key, 0, -1)) end,
    set = function(key) return sorted(call('SMEMBERS', key)) end,
    zset = function(key) return flat(call('ZRANGE', key, 0, -1, 'WITHSCORES')) end,
    hash = hash,
    stream = stream,
}

-- Redis 6.2 has no PEXPIRETIME. The tests' TTLs end at whole thousands of seconds.
local function expiry(key)
    local left = call('PTTL', key)
    return left < 0 and 'lasts' or string.format('%d000', (call('TIME')[1] + left / 1000) / 1000 + 0.5)
end

local lines = {}
for database = 0, 15 do
    if redis.pcall('SELECT', database).ok then
        for _, key in ipairs(call('KEYS', '*')) do
            local kind = call('TYPE', key).ok
            local content = contents[kind](key)
            if #content > 400 then content = redis.sha1hex(content) end
            lines[#lines + 1] = table.concat({database, printable(key), kind, expiry(key), '=' .. content}, ' ')
        end
    end
end
table.sort(lines)
return table.concat(lines, '\n')
