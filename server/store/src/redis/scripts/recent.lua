-- Reads the newest entries of each log. KEYS: the logs. ARGV: the index of the last entry.
local found = {}
for i, log in ipairs(KEYS) do
  found[i] = redis.call('LRANGE', log, 0, ARGV[1])
end
return found
