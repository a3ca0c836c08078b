-- The journal in Redis is a list of the latest commits, newest first, and a hash with these fields (see `journal.rs`):
--   lineage, count:  the number of the last commit, as its first 3 bytes and the rest. A Lua number is too small for it.
--   last-CLASS:      the count at the last commit of a class, or 0. Without `last-access`, the store is older than
--                    classes, so its last commit may have been of any.
--   bytes, max-bytes: the size of the list, and its limit.
--   followed-until:  until when the list is kept, in Unix seconds. Afterwards, commits are only numbered.
--   snapshot-until:  the same for a backup, which also needs each record as it was before a change.
--   server:ID:       exists for each Redis process that has logged its checkpoint.

local function commit_number(lineage, count)
  return lineage .. struct.pack('>I5', count)
end

-- Returns the lineage, the count and the further fields. A damaged hash counts as missing, so it is replaced.
local function read_journal_state(key, ...)
  local fields = redis.pcall('HMGET', key, 'lineage', 'count', ...)
  if fields.err then
    redis.call('DEL', key)
    return {}
  end
  return fields
end


-- Returns the newest entry in the log of checkpoints, or false.
local function newest_checkpoint(log)
  local entry = redis.pcall('LINDEX', log, 0)
  return type(entry) == 'string' and entry
end
