-- Writes what `read.lua` has returned, unless another run has taken over. Can be repeated.
-- KEYS: the value; the marker. ARGV: the id of this run; the type; the TTL; the items.
local key, kind, ttl = KEYS[1], ARGV[2], ARGV[3]
if redis.call('GET', KEYS[2]) ~= ARGV[1] then
  return redis.error_reply('FENCED another process is renaming the keys')
end

if kind == 'string' then
  redis.call('SET', key, ARGV[4])
elseif kind == 'list' then
  redis.call('DEL', key)
  for i = 4, #ARGV do
    redis.call('RPUSH', key, ARGV[i])
  end
else
  for i = 4, #ARGV, 2 do
    redis.call('ZADD', key, ARGV[i + 1], ARGV[i])
  end
end

if tonumber(ttl) >= 0 then
  redis.call('PEXPIRE', key, ttl)
end
return 1
