-- Lists jobs without changing them. Returns {id, due time, job} for each, where a missing or damaged job is ''.
-- KEYS: the job schedule. ARGV: the first rank; the last rank; the key prefix of jobs.
local scheduled, jobs = redis.call('ZRANGE', KEYS[1], ARGV[1], ARGV[2], 'WITHSCORES'), {}
for i = 1, #scheduled, 2 do
  local job = redis.call('MGET', ARGV[3] .. scheduled[i])[1]
  table.insert(jobs, {scheduled[i], string.format('%.0f', scheduled[i + 1]), job or ''})
end
return jobs
