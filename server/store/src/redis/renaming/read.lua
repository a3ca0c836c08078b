-- Reads a value of any type, because RESTORE is among the commands that the recommended ACL denies.
-- KEYS: the value. ARGV: the first and the last rank to read of a sorted set, the only type that has no size limit.
-- Returns the type; the TTL in milliseconds or a negative number; the items, which are none if the key is missing.
local key = KEYS[1]
local kind = redis.call('TYPE', key).ok
local items = {}
if kind == 'string' then
  items = {redis.call('GET', key)}
elseif kind == 'list' then
  items = redis.call('LRANGE', key, 0, -1)
elseif kind == 'zset' then
  items = redis.call('ZRANGE', key, ARGV[1], ARGV[2], 'WITHSCORES')
elseif kind ~= 'none' then
  return redis.error_reply('ERR the key ' .. key .. ' is a ' .. kind .. ', which Postern did not write: delete it')
end
return {kind, redis.call('PTTL', key), items}
