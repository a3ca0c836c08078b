-- Replaces the values of a log's entries and keeps their expiry. KEYS: the log. ARGV: the values that it
-- must have, newest first; as many new ones. Returns 1 if replaced, 0 if the log has changed.
local count = #ARGV / 2
local entries = redis.call('LRANGE', KEYS[1], 0, -1)
if #entries ~= count then
  return 0
end
for i, entry in ipairs(entries) do
  if string.sub(entry, 9) ~= ARGV[i] then
    return 0
  end
end
for i, entry in ipairs(entries) do
  redis.call('LSET', KEYS[1], i - 1, string.sub(entry, 1, 8) .. ARGV[count + i])
end
return 1
