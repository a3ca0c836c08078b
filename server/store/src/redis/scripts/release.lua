-- Leaves the queue, and ends the reservation if it is the caller's. KEYS: as in `reserve.lua`. ARGV: the id.
local queue, reservation, id = KEYS[1], KEYS[2], ARGV[1]

if redis.call('LINDEX', queue, 0) == id then
  redis.call('DEL', reservation)
end
return redis.call('LREM', queue, 1, id)
