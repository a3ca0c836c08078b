-- KEYS: the record; its index, if any. ARGV: now; the condition. Returns 1 if the record was deleted.
local current = revision_of(KEYS[1], tonumber(ARGV[1]))
local deleted = current and is_met(ARGV[2], current) and redis.call('DEL', KEYS[1]) or 0
if KEYS[2] and redis.call('EXISTS', KEYS[1]) == 0 then
  update_index(KEYS[1], false)
end
return deleted
