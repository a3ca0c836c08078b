-- The commit counter is a hash: `count`, the bookmarks of processes, and after a rollback `rolled-back-at` in Unix
-- seconds. See `rollback.rs`.

-- Returns the count. `confirmed` is the value of the caller's bookmark that is known to have been stored safely. A lower
-- one is recorded as a rollback, and raised so that it is recorded once. A wiped store has its own check.
local function checked_count(counter, bookmark, confirmed)
  local stored = redis.call('HMGET', counter, 'count', bookmark)
  local count, seen = tonumber(stored[1]), tonumber(stored[2]) or 0
  local highest = math.max(count or 0, confirmed)
  if count and math.min(count, seen) < confirmed then
    redis.call('HSET', counter, 'count', highest, bookmark, highest, 'rolled-back-at', redis.call('TIME')[1])
  end
  return highest
end
