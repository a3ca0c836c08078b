-- Creates the self-test's commit counter, index and journal with a TTL. The store never gives these keys a TTL itself,
-- so they would otherwise remain after an interrupted self-test.
-- KEYS: the commit counter; an index; the journal's hash. ARGV: the TTL.
redis.call('HSET', KEYS[1], 'count', 0)
redis.call('ZADD', KEYS[2], 0, 'stale')
redis.call('HSET', KEYS[3], 'count', 0)
for _, key in ipairs(KEYS) do
  redis.call('PEXPIRE', key, ARGV[1])
end
return 1
