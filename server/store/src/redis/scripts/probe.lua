-- KEYS: an unused key. Runs the commands that requests need, and leaves nothing behind. An error names the command.
-- Most commands find no key, so that they add nothing to the append-only file. HSET, LSET and RENAME cannot.
local key = KEYS[1]
local commands = {
  {'DEL', key}, {'GET', key}, {'MGET', key}, {'GETRANGE', key, 0, 0}, {'SETRANGE', key, 0, ''},
  {'PTTL', key}, {'PEXPIRE', key, 1}, {'PERSIST', key}, {'LINDEX', key, 0}, {'LRANGE', key, 0, 0},
  {'LTRIM', key, 0, 0}, {'ZADD', key, 'XX', 0, ''}, {'ZCARD', key}, {'ZRANGE', key, 0, 0}, {'ZREVRANGE', key, 0, 0},
  {'ZRANGEBYSCORE', key, 0, 0}, {'ZREVRANGEBYSCORE', key, 0, 0}, {'ZREM', key, ''}, {'ZREMRANGEBYSCORE', key, 0, 0},
  {'ZCOUNT', key, 0, 0}, {'ZRANGEBYLEX', key, '-', '+'}, {'ZREVRANGEBYLEX', key, '+', '-'},
  {'HGET', key, ''}, {'HMGET', key, ''}, {'TIME'}, {'LPUSH', key, ''}, {'SET', key, '', 'PX', 1000}, {'GETDEL', key},
}
for _, command in ipairs(commands) do
  local reply = redis.pcall(unpack(command))
  if type(reply) == 'table' and reply.err then
    redis.pcall('DEL', key)
    return redis.error_reply(reply.err .. ' (' .. command[1] .. ')')
  end
end
return 1
