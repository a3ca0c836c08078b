-- KEYS: the record; its index, if any. ARGV: now; the condition; its position, if any. Returns 1 if it was deleted.
local current = revision_of(KEYS[1], tonumber(ARGV[1]))
local is_deleted = current and is_met(ARGV[2], current)
-- The index comes first, so that a damaged one fails the script before it has changed anything.
if KEYS[2] and (is_deleted or redis.call('EXISTS', KEYS[1]) == 0) then
  redis.call('ZREM', KEYS[2], ARGV[3])
end
return is_deleted and redis.call('DEL', KEYS[1]) or 0
