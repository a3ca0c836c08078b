-- KEYS: the job schedule. ARGV: due time; the job's id. Does not recreate a removed job.
return redis.call('ZADD', KEYS[1], 'XX', ARGV[1], ARGV[2])
