-- Makes a write for WAIT to wait for, and leaves nothing behind. KEYS: an unused key.
-- The first DEL lets it run on a full Redis, which checks `maxmemory` only at a script's first write.
redis.call('DEL', KEYS[1])
redis.call('SET', KEYS[1], '')
return redis.call('DEL', KEYS[1])
