-- Replaces a log's entries and keeps its expiry. KEYS: the log. ARGV: the number of entries that it must have; their
-- values, newest first; at most as many new ones. Returns 1 if replaced, 0 if the log has changed.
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
if new_count == 0 then
  redis.call('DEL', KEYS[1])
  return 1
end
redis.call('LTRIM', KEYS[1], 0, new_count - 1)
for i = 1, new_count do
  redis.call('LSET', KEYS[1], i - 1, string.sub(entries[i], 1, 8) .. ARGV[count + i])
end
return 1
