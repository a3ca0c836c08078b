-- Checks for due work and for a rollback, and advances the caller's bookmark to the current number of commits (see
-- `rollback.rs`).
--
-- KEYS: the commit counter; a record; an index; the journal's hash; the job schedules.
-- ARGV: the caller's bookmark; its confirmed value; its latest access change; now; the latest valid due time; 1 to
-- remember replicas, 0 to forget them, or ''.
--
-- Returns the number of commits; the counter's fields `last-access`, `rolled-back-at`, `access-lost` and `replicas`;
-- the record or false; the size of the index; for each schedule, 1 if a job is due and otherwise 0; and the count of
-- journaled commits.
local counter, bookmark, confirmed = KEYS[1], ARGV[1], tonumber(ARGV[2])
local count = checked_count(counter, bookmark, confirmed, ARGV[3])
if count > confirmed then
  redis.call('HSET', counter, bookmark, count)
end

local due = {}
for i = 5, #KEYS do
  table.insert(due, next_due(KEYS[i], ARGV[4], ARGV[5]) and 1 or 0)
end

local fields = redis.call('HMGET', counter, 'last-access', 'rolled-back-at', 'access-lost', 'replicas')
local replicas = ARGV[6] ~= '' and ARGV[6] or fields[4] or '0'
-- If Redis refuses writes, the next poll tries again.
if replicas ~= fields[4] and type(redis.pcall('HSET', counter, 'replicas', replicas)) == 'number' then
  fields[4] = replicas
end

local record, entries = redis.call('GET', KEYS[2]), redis.call('ZCARD', KEYS[3])
local journaled = tonumber(redis.pcall('HGET', KEYS[4], 'count')) or 0
return {count, fields[1], fields[2], fields[3], fields[4], record, entries, due, journaled}
