-- Checks whether Redis has lost confirmed commits (see `rollback.rs`). Returns `rolled-back-at` and `access-lost`.
-- KEYS: the commit counter. ARGV: the caller's bookmark; its confirmed value; its latest access change.
checked_count(KEYS[1], ARGV[1], tonumber(ARGV[2]), ARGV[3])
return redis.call('HMGET', KEYS[1], 'rolled-back-at', 'access-lost')
