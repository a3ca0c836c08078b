-- Creates the self-test's hashes and index with a TTL. The store never gives these keys a TTL itself, so they would
-- otherwise remain after an interrupted self-test.
-- KEYS: the hash that remembers replicas; an index; the journal's hash. ARGV: the TTL.
redis.call('HSET', KEYS[1], 'replicas', 0)
redis.call('ZADD', KEYS[2], 0, 'stale')
redis.call('HSET', KEYS[3], 'count', 0)
for _, key in ipairs(KEYS) do
  redis.call('PEXPIRE', key, ARGV[1])
end
return 1
