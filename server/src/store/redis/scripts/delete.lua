-- KEYS: the record. ARGV: now; the condition. Returns 1 if the record was deleted.
local current = revision_of(KEYS[1], tonumber(ARGV[1]))
if current and is_met(ARGV[2], current) then
  return redis.call('DEL', KEYS[1])
end
return 0
