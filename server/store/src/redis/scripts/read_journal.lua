-- Reads commits from the journal's list, and asks the writers to keep adding to it.
--
-- KEYS: the journal's hash; its list; the log of checkpoints.
-- ARGV: the field that says until when the list is kept; for how many seconds; the list's limit in bytes; a lineage,
--   in case there is none yet; the number after which to read, or '' for the oldest commit; the most commits to read.
--
-- Returns the number after which it has really read; the number of the last commit; the newest checkpoint or false;
-- and the commits, newest first. Returns nothing if no commit has a number yet, and Redis refuses writes.
local hash, list, checkpoints = unpack(KEYS)
local field, seconds, after = ARGV[1], tonumber(ARGV[2]), ARGV[5]
local lineage, count, kept_until = unpack(read_journal_state(hash, field))
count = tonumber(count) or 0

local now = tonumber(redis.call('TIME')[1])
local left = (tonumber(kept_until) or 0) - now
if not lineage or left < seconds * 0.75 or left > seconds then
  -- The HDEL lets the HSET run on a full Redis. If Redis refuses all writes, a backup must still be possible.
  redis.pcall('HDEL', hash, '')
  local new = lineage or ARGV[4]
  local reply = redis.pcall('HSET', hash, 'lineage', new, 'count', count, 'max-bytes', ARGV[3], field, now + seconds)
  if not lineage and type(reply) == 'table' then
    return false
  end
  lineage = new
end

local wanted = count - (string.sub(after, 1, 3) == lineage and struct.unpack('>I5', after, 4) or 0)
local unread = math.max(0, math.min(wanted, tonumber(redis.pcall('LLEN', list)) or 0))
local limit = math.min(unread, tonumber(ARGV[6]))
return {
  commit_number(lineage, count - unread),
  commit_number(lineage, count),
  newest_checkpoint(checkpoints),
  limit > 0 and redis.call('LRANGE', list, unread - limit, unread - 1) or {},
}
