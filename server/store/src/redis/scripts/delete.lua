-- Deletes a record if it meets a condition. Returns 0 if it does not, and otherwise 1.
--
-- KEYS: the record; its index, if any. ARGV: now; the condition; the record's position in the index, or ''.
local current = revision_of(KEYS[1], tonumber(ARGV[1]))
local is_deleted = current and is_met(ARGV[2], current)
-- Update the index first, so that a damaged index fails the script before it has changed anything.
if KEYS[2] and (is_deleted or redis.call('EXISTS', KEYS[1]) == 0) then
  redis.call('ZREM', KEYS[2], ARGV[3])
end
if not is_deleted then
  return 0
end
note_record(KEYS[1], false, false)
redis.call('DEL', KEYS[1])
return write_journal(1)
