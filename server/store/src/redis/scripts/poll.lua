-- Checks for due work, and reads what shows a loss (see `watch.rs`).
--
-- KEYS: the hash that remembers replicas; a record; an index; the verdict; the journal's hash; the log of checkpoints;
--   the job schedules.
-- ARGV: now; the latest valid due time; 1 to remember replicas, 0 to forget them, or ''; fields of the journal's hash.
--
-- Returns whether replicas are remembered; the record; the size of the index; for each schedule, 1 if a job is due and
-- otherwise 0; the verdict; the journal's fields; and the newest checkpoint. What is missing is false.
local due = {}
for i = 7, #KEYS do
  table.insert(due, next_due(KEYS[i], ARGV[1], ARGV[2]) and 1 or 0)
end

local remembered = redis.call('HGET', KEYS[1], 'replicas')
local replicas = ARGV[3] ~= '' and ARGV[3] or remembered or '0'
-- If Redis refuses writes, the next poll tries again.
if replicas ~= remembered and type(redis.pcall('HSET', KEYS[1], 'replicas', replicas)) == 'number' then
  remembered = replicas
end

local record, entries, verdict = redis.call('GET', KEYS[2]), redis.call('ZCARD', KEYS[3]), redis.call('GET', KEYS[4])
local fields = redis.pcall('HMGET', KEYS[5], unpack(ARGV, 4))
return {remembered, record, entries, due, verdict, fields.err and {} or fields, newest_checkpoint(KEYS[6])}
