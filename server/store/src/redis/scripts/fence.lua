-- Ends the script if the fence's record has another value than expected; see `fence.rs`. Consumes the last of ARGV,
-- which is that value or '', and unless it is '' also the last of KEYS, which is the record.
local fence = table.remove(ARGV)
if fence ~= '' then
  local record = redis.call('GET', table.remove(KEYS))
  if record and string.sub(record, 17) ~= fence then
    return redis.error_reply('FENCED the version stamp has changed')
  end
end

