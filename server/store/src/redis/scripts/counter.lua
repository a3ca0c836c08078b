-- The commit counter detects a rollback, in which Redis loses commits that it has confirmed (see `rollback.rs`). It is
-- a hash with one bookmark field for each process, and these fields:
--   count:          the number of commits.
--   last-access:    'number:revision' of the latest access change.
--   rolled-back-at: after a rollback, its time in Unix seconds.
--   access-lost:    1 if that rollback has lost an access change.
--   replicas:       once a portal has served the store, 1 if replicas are remembered (see `replicas.rs`), or else 0.

-- Returns the number of commits. `confirmed` is the value of the caller's bookmark that is known to have been stored
-- safely, and `access` is the latest access change up to there. If the stored bookmark or count is lower, this records
-- a rollback, and raises both so that the same rollback is not recorded again. A missing count means that the store was
-- wiped, which a separate check detects.
local function checked_count(counter, bookmark, confirmed, access)
  local stored = redis.call('HMGET', counter, 'count', bookmark, 'last-access')
  local count, seen = tonumber(stored[1]), tonumber(stored[2]) or 0
  local highest = math.max(count or 0, confirmed)
  if count and math.min(count, seen) < confirmed then
    redis.call('HSET', counter, 'count', highest, bookmark, highest, 'rolled-back-at', redis.call('TIME')[1])
    -- An access change by another process can survive although the bookmark that followed it is lost.
    if math.min(count, seen) < tonumber(string.match(access, '^%d+')) and stored[3] ~= access then
      redis.call('HSET', counter, 'access-lost', 1)
    end
  end
  return highest
end

-- Stores the number of a commit. `access_revision` is its revision if it is an access change, and otherwise ''.
local function count_commit(counter, bookmark, number, access_revision)
  redis.call('HSET', counter, 'count', number, bookmark, number)
  if access_revision ~= '' then
    redis.call('HSET', counter, 'last-access', number .. ':' .. access_revision)
  end
end
