-- Implements `Window::count` in postern-core; the store tests check that they agree.
-- KEYS: the window, a sorted set of times. ARGV: now; span; limit; a unique member name; the ttl.
-- Returns {1, number of events} or {0, when the next event is allowed}.
local now, span, limit = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3])
-- Clamp future timestamps caused by clock skew.
for _, ahead in ipairs(redis.call('ZRANGEBYSCORE', KEYS[1], '(' .. ARGV[1], '+inf')) do
  redis.call('ZADD', KEYS[1], 'XX', ARGV[1], ahead)
end
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', string.format('%.0f', now - span))
local events = redis.call('ZCARD', KEYS[1])
if events < limit then
  redis.call('ZADD', KEYS[1], ARGV[1], ARGV[4])
  redis.call('PEXPIRE', KEYS[1], ARGV[5])
  return {1, events + 1}
end
local oldest = redis.call('ZRANGE', KEYS[1], events - limit, events - limit, 'WITHSCORES')
return {0, (tonumber(oldest[2]) or now) + span}
