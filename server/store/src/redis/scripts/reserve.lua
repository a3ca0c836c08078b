-- Joins the queue for a reservation, and reserves records if the caller is first. Returns 1 if it is, and otherwise 0.
-- KEYS: the queue, a list of ids; the reservation, a hash from the keys of records to the holder's id.
-- ARGV: the id; the lease in milliseconds; the keys of the records.
--
-- If the first in the queue has died, the whole queue expires, and those who still wait join it again.
local queue, reservation, id, lease = KEYS[1], KEYS[2], ARGV[1], ARGV[2]

local position = redis.call('LPOS', queue, id) or redis.call('RPUSH', queue, id) - 1
if position > 0 then
  return 0
end
redis.call('PEXPIRE', queue, lease)

redis.call('DEL', reservation)
for i = 3, #ARGV do
  redis.call('HSET', reservation, ARGV[i], id)
end
redis.call('PEXPIRE', reservation, lease)
return 1
