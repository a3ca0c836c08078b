-- Journals the changes that the rest of the script makes to long-lived values. That script calls `note_record` before
-- it writes a record, `note_entry` or `note_log` after it has written to a log, and finally `write_journal`.
--
-- The last ARGV is '' if the script's changes stay out of the journal. Otherwise ARGV ends with the arguments below,
-- and KEYS with the journal's hash, its list and the log of checkpoints. All of these are removed here.
local journal = {server = table.remove(ARGV)}
local is_journaled = journal.server ~= ''
if is_journaled then
  -- The class of the commit or ''; the count of commits that the caller has last seen.
  journal.class, journal.seen = table.remove(ARGV), tonumber(table.remove(ARGV))
  journal.time, journal.unbacked = table.remove(ARGV), table.remove(ARGV)
  -- The entry of a new checkpoint; the last index that their log keeps, or '' if this script must not log one.
  journal.checkpoint, journal.last_checkpoint = table.remove(ARGV), table.remove(ARGV)
  journal.checkpoints, journal.list, journal.hash = table.remove(KEYS), table.remove(KEYS), table.remove(KEYS)
end

-- A day, which `is_long_lived` in postern-core asks for, and the minute that `codec.rs` adds to each TTL.
local MAX_SHORT_TTL = 86460000
-- How long a commit stays in the list, so that an instance can restart without missing any.
local KEEP_SECONDS = 600

local function is_backed_up(key, new_ttl)
  if not is_journaled or string.sub(key, 1, #journal.unbacked) == journal.unbacked then
    return false
  end
  if new_ttl and (new_ttl == '' or tonumber(new_ttl) > MAX_SHORT_TTL) then
    return true
  end
  local ttl = redis.call('PTTL', key)
  return ttl == -1 or ttl > MAX_SHORT_TTL
end

local function begin_journal()
  if journal.changes then
    return
  end
  local lineage, count, bytes, max_bytes, followed, snapshot, is_known, last_access = unpack(read_journal_state(
    journal.hash, 'bytes', 'max-bytes', 'followed-until', 'snapshot-until', journal.server, 'last-access'))
  journal.changes = {}
  journal.now = tonumber(redis.call('TIME')[1])
  journal.lineage = lineage or string.sub(journal.checkpoint, 9, 11)
  journal.count, journal.bytes, journal.max_bytes = tonumber(count) or 0, tonumber(bytes) or 0, tonumber(max_bytes)
  journal.has_snapshot = (tonumber(snapshot) or 0) > journal.now
  journal.is_kept = journal.has_snapshot or (tonumber(followed) or 0) > journal.now
  -- A machine that is resumed from a snapshot is the same server, with fewer commits.
  journal.is_server_known = is_known and journal.count >= journal.seen
  journal.last_access = last_access or journal.count
end

local function add_change(kind, key, value)
  begin_journal()
  if journal.is_kept then
    table.insert(journal.changes, struct.pack('>c1I4c0I4c0', kind, #key, key, #value, value))
  end
end

-- `value` and `ttl` are false for a deletion.
local function note_record(key, value, ttl)
  if not is_backed_up(key, ttl) then
    return
  end
  begin_journal()
  if journal.has_snapshot then
    local before = redis.pcall('GET', key)
    add_change('b', key, type(before) == 'string' and before or '')
  end
  add_change(value and 'w' or 'd', key, value or '')
end

local function note_entry(log, entry, capacity)
  add_change('a', log, struct.pack('>I4', math.min(capacity, 2 ^ 31 - 1)) .. entry)
end

-- Journals a whole log, oldest first. The capacities rise from 1, so a replay replaces the entries that the log had.
local function note_log(log)
  local entries = redis.call('LRANGE', log, 0, -1)
  if #entries == 0 then
    note_entry(log, struct.pack('>i8', 0), 1)
  end
  for i = #entries, 1, -1 do
    note_entry(log, string.sub(entries[1], 1, 8) .. string.sub(entries[i], 9), #entries - i + 1)
  end
end

-- Like `append` in `log.lua`, and journals the entry. A checkpoint gets the number of the commit before this one.
local function append_journaled(log, entry, last, ttl, earliest)
  if log == journal.checkpoints and #entry >= 24 then
    begin_journal()
    journal.has_checkpoint = true
    local cause = string.sub(entry, #entry >= 32 and 33 or 25)
    entry = string.sub(entry, 1, 24) .. commit_number(journal.lineage, journal.count) .. cause
  end

  local was_backed_up = is_backed_up(log)
  append(log, entry, last, ttl, earliest)
  if was_backed_up then
    note_entry(log, entry, tonumber(last) + 1)
  elseif is_backed_up(log) then
    note_log(log)
  end
end

local function keep_commit()
  local commit = struct.pack('>i8i8', journal.now, journal.time) .. table.concat(journal.changes)
  local length = redis.pcall('LPUSH', journal.list, commit)
  if type(length) == 'table' then
    return redis.call('DEL', journal.list)
  end
  redis.call('PEXPIRE', journal.list, KEEP_SECONDS * 1000)

  journal.bytes = (length > 1 and journal.bytes or 0) + #commit
  for _ = 2, length do
    local oldest = redis.call('LINDEX', journal.list, -1)
    local is_recent = #oldest >= 8 and struct.unpack('>i8', oldest) + KEEP_SECONDS > journal.now
    if is_recent and journal.bytes <= journal.max_bytes then
      break
    end
    redis.call('LTRIM', journal.list, 0, -2)
    journal.bytes = journal.bytes - #oldest
  end
end

-- Numbers the commit. This comes after the script's other writes, so a full Redis never refuses it. Returns `reply`,
-- which for a commit with a class is followed by its number and by the newest checkpoint.
local function write_journal(reply)
  local has_class = is_journaled and journal.class ~= ''
  if has_class then
    add_change('c', '', journal.class)
  end
  if not journal.changes then
    return reply
  end
  -- After a restart or a failover, Redis may reuse the numbers of commits that it has lost. A checkpoint tells the new
  -- commits from those. The bookkeeping of a store without any checkpoint has nothing to be confused with.
  if not journal.is_server_known then
    local may_log = not journal.has_checkpoint and journal.last_checkpoint ~= ''
    if may_log and (has_class or redis.call('EXISTS', journal.checkpoints) == 1) then
      append_journaled(journal.checkpoints, journal.checkpoint, journal.last_checkpoint, '', 0)
    end
    if journal.has_checkpoint then
      redis.call('HSET', journal.hash, journal.server, '')
    end
  end

  if journal.is_kept then
    keep_commit()
  else
    redis.call('DEL', journal.list)
  end
  local count = journal.count + 1
  redis.call('HSET', journal.hash, 'lineage', journal.lineage, 'count', count, 'bytes', journal.bytes,
    'last-access', journal.last_access)
  if not has_class then
    return reply
  end
  redis.call('HSET', journal.hash, 'last-' .. journal.class, count)
  return {reply, commit_number(journal.lineage, count), newest_checkpoint(journal.checkpoints)}
end
