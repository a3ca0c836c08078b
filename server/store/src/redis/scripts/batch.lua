-- Runs `call` for several requests. All calls have the same number of keys, and of arguments.
--
-- KEYS: the keys of each call. ARGV: the arguments of each call; the number of calls.
--
-- Returns {1, reply} or {0, error} for each call, so that a corrupt value fails only the call that has read it.
local calls = tonumber(ARGV[#ARGV])
local keys, args = #KEYS / calls, (#ARGV - 1) / calls
local replies = {}
for index = 1, calls do
  local is_ok, reply = pcall(call,
    {unpack(KEYS, (index - 1) * keys + 1, index * keys)}, {unpack(ARGV, (index - 1) * args + 1, index * args)})
  replies[index] = is_ok and {1, reply} or {0, type(reply) == 'table' and reply.err or tostring(reply)}
end
return replies
