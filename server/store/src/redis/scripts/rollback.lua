-- KEYS: the commit counter. ARGV: the caller's bookmark; its confirmed value; '1' to move it to the count.
-- Returns the count, and the time of a rollback or false.
local counter, bookmark, confirmed = KEYS[1], ARGV[1], tonumber(ARGV[2])
local count = checked_count(counter, bookmark, confirmed)
if ARGV[3] == '1' and count > confirmed then
  redis.call('HSET', counter, bookmark, count)
end
return {count, redis.call('HGET', counter, 'rolled-back-at')}
