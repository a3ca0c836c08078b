-- Replaces a log's entries and keeps its expiry. Returns 1 on success, or 0 if the log does not have the expected
-- entries.
--
-- KEYS: the log.
-- ARGV: the number of expected entries; the expected entries, newest first; the new entries, which must not be more
--   numerous.
local count = tonumber(table.remove(ARGV, 1))
local entries = redis.call('LRANGE', KEYS[1], 0, -1)
if #entries ~= count then
  return 0
end
for i, entry in ipairs(entries) do
  if string.sub(entry, 9) ~= ARGV[i] then
    return 0
  end
end

local new_count = #ARGV - count
local was_backed_up = is_backed_up(KEYS[1])
if new_count == 0 then
  redis.call('DEL', KEYS[1])
else
  redis.call('LTRIM', KEYS[1], 0, new_count - 1)
end
for i = 1, new_count do
  redis.call('LSET', KEYS[1], i - 1, string.sub(entries[i], 1, 8) .. ARGV[count + i])
end
if was_backed_up then
  note_log(KEYS[1])
end
return write_journal(1)
