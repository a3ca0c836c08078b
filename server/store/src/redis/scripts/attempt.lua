-- Counts an attempt to verify a secret, unless earlier failures require a wait or have blocked further attempts.
-- Implements `Policy::attempt` in postern-core; the store tests check that they agree.
--
-- keys: the attempt counter; the record to load if the attempt is allowed.
-- args: now; the number of failures that blocks attempts; the number of free attempts; the counter's new expiry; its
--   TTL; the backoff delays; the earliest time (see `TimeBounds`).
--
-- The backoff delays are those after failure number `free`, `free` + 1, and so on (8 bytes each, ms). The last delay
-- also applies to all later failures. A counter consists of the number of failures (4 bytes), the backoff deadline and
-- the expiry (8 bytes each, ms, signed).
--
-- Returns {'go', failures, record or false}, {'wait', until, false} or {'blocked', 0, false}.
local function call(keys, args)
  local now, free, max_expiry = tonumber(args[1]), tonumber(args[3]), tonumber(args[4])
  local failures, not_before = 0, 0

  local function wait_after(failure)
    if failure < free then return 0 end
    return (struct.unpack('>i8', args[6], math.min(8 * (failure - free), #args[6] - 8) + 1))
  end

  local function save(expires_at)
    redis.call('SET', keys[1], struct.pack('>I4i8i8', failures, not_before, expires_at), 'PX', args[5])
  end

  local count = redis.call('GET', keys[1])
  if count then
    local stored_failures, stored_not_before, expires_at = struct.unpack('>I4i8i8', count)
    if expires_at > tonumber(args[7]) then
      -- Clamp future timestamps caused by clock skew.
      failures, not_before = stored_failures, math.min(stored_not_before, now + wait_after(stored_failures))
      if not_before < stored_not_before or expires_at > max_expiry then
        save(math.min(expires_at, max_expiry))
      end
    end
  end
  if failures >= tonumber(args[2]) then
    return {'blocked', 0, false}
  end
  if now < not_before then
    return {'wait', not_before, false}
  end
  failures = failures + 1
  not_before = now + wait_after(failures)
  save(max_expiry)
  return {'go', failures, redis.call('GET', keys[2])}
end
