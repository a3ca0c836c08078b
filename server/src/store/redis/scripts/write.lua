-- KEYS: the record; the count to reset; the log; other records; the indexes of the ordered ones among all records.
-- The second and third are unused unless ARGV says so.
-- ARGV: now; the condition; the record; its TTL or ''; '1' to reset the count; the log entry or ''; the log's last
-- index; its TTL; the value of each other record, or '' to delete it. Returns 1 if written, 0 on a conflict.
local now = tonumber(ARGV[1])
if not is_met(ARGV[2], revision_of(KEYS[1], now)) then
  return 0
end
if ARGV[4] == '' then
  redis.call('SET', KEYS[1], ARGV[3])
else
  redis.call('SET', KEYS[1], ARGV[3], 'PX', ARGV[4])
end
update_index(KEYS[1], true)
if ARGV[5] == '1' then
  redis.call('DEL', KEYS[2])
end
if ARGV[6] ~= '' then
  append(KEYS[3], ARGV[6], ARGV[7], ARGV[8], now)
end
for other = 4, #ARGV - 5 do
  local value = ARGV[other + 5]
  if value == '' then
    redis.call('DEL', KEYS[other])
  else
    redis.call('SET', KEYS[other], value)
  end
  update_index(KEYS[other], value ~= '')
end
return 1
