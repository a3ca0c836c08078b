-- Runs every command that the store uses on a key, and leaves nothing behind. KEYS: an unused key.
-- If a command fails, the error includes its name, which Redis itself leaves out in a script.
local key = KEYS[1]
local commands = {
  -- DEL comes first, so that a full Redis runs the other commands too. The commands in this group find no key, so they
  -- add nothing to the append-only file.
  {'DEL', key}, {'EXISTS', key}, {'PTTL', key}, {'PEXPIRE', key, 1}, {'PERSIST', key}, {'TIME'},
  {'GET', key}, {'MGET', key}, {'GETRANGE', key, 0, 0}, {'SETRANGE', key, 0, ''}, {'HGET', key, ''}, {'HMGET', key, ''},
  {'LLEN', key}, {'LINDEX', key, 0}, {'LRANGE', key, 0, 0}, {'LTRIM', key, 0, 0}, {'LPOS', key, ''}, {'LREM', key, 1, ''},
  {'ZADD', key, 'XX', 0, ''}, {'ZREM', key, ''}, {'ZREMRANGEBYSCORE', key, 0, 0},
  {'ZCARD', key}, {'ZCOUNT', key, 0, 0}, {'ZRANGE', key, 0, 0}, {'ZREVRANGE', key, 0, 0},
  {'ZRANGEBYSCORE', key, 0, 0}, {'ZREVRANGEBYSCORE', key, 0, 0},
  {'ZRANGEBYLEX', key, '-', '+'}, {'ZREVRANGEBYLEX', key, '+', '-'},
  -- The commands in this group create the key, or need it to exist.
  {'HSET', key, '', ''}, {'HDEL', key, ''}, {'LPUSH', key, ''}, {'RPUSH', key, ''}, {'LSET', key, 0, ''},
  {'SET', key, '', 'PX', 60000}, {'RENAME', key, key}, {'GETDEL', key},
}
for _, command in ipairs(commands) do
  local reply = redis.pcall(unpack(command))
  if type(reply) == 'table' and reply.err then
    redis.pcall('DEL', key)
    return redis.error_reply(reply.err .. ' (' .. command[1] .. ')')
  end
end
return 1
