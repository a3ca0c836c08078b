-- KEYS: the job schedule; the last id. ARGV: due time; expiry and value; TTL; key prefix of jobs (same slot).
-- A job is its lease count (4 bytes), its expiry (8 bytes, ms, signed) and its value.
-- Ids follow the server's clock in microseconds, so they are not reused after the last id has expired. They have
-- 16 digits, so that jobs with the same due time are leased in order of arrival.
local time = redis.call('TIME')
local id = time[1] * 1000000 + time[2]
-- A corrupt last id is ignored: the clock alone is sufficient.
local last = redis.pcall('GET', KEYS[2])
last = type(last) == 'string' and tonumber(last) or 0
if id <= last then
  id = last + 1
end
local name = string.format('%016.0f', id)
redis.call('SET', ARGV[4] .. name, struct.pack('>I4', 0) .. ARGV[2], 'PX', ARGV[3])
redis.call('ZADD', KEYS[1], ARGV[1], name)
if redis.call('PTTL', KEYS[1]) < tonumber(ARGV[3]) then
  redis.call('PEXPIRE', KEYS[1], ARGV[3])
end
redis.call('SET', KEYS[2], name, 'PX', redis.call('PTTL', KEYS[1]))
return 1
