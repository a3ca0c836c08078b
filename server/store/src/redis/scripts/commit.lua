-- Implements `Store::commit`. Returns 0 on a conflict, -1 if another transaction has reserved one of the records, and
-- otherwise 1.
--
-- ARGV starts with the current time, the earliest time (see `TimeBounds`), and 1 if a full Redis must take the commit.
--
-- Six lists follow. Each begins with its length in ARGV, and each of its items takes these values from KEYS and ARGV:
--   records: the key; the condition; 'check', 'put' or 'delete'. For a put, the record and its TTL or ''. Except for
--            a check, '1' with the index's key and the position if the key is ordered, and otherwise '0'.
--   jobs:    the schedule's key; the last id's key; the key prefix of jobs; the due time; expiry and value; the TTL.
--   windows: the key; the other arguments of `count`.
--   quotas:  at most one. The key of its count (see `attempt.lua`); the limit; the expiry; the TTL.
--   entries: the log's key; the entry; the last index to keep; the TTL or ''.
--   resets:  the counter's key.
--
-- If the commit respects reservations, the last ARGV is the id of the caller's own reservation or 'none', and the last
-- of KEYS is the reservation (see `reserve.lua`). Otherwise the last ARGV is ''.
local own_reservation = table.remove(ARGV)
local reservation = own_reservation ~= '' and table.remove(KEYS)

local function is_reserved_by_another(key)
  local holder = reservation and redis.call('HGET', reservation, key)
  return holder and holder ~= own_reservation
end

local keys_read, args_read = 0, 0

local function next_key()
  keys_read = keys_read + 1
  return KEYS[keys_read]
end

local function next_arg()
  args_read = args_read + 1
  return ARGV[args_read]
end

-- Returns the next key, which must name a sorted set. Fails with WRONGTYPE if the key holds another type.
local function next_sorted_set()
  local key = next_key()
  redis.call('ZCARD', key)
  return key
end

-- Redis does not roll a script back, so whatever can fail is checked before the first write.
local now = tonumber(next_arg())
local earliest = tonumber(next_arg())
local may_exceed_memory = next_arg() == '1'
local records = {}
for i = 1, tonumber(next_arg()) do
  local key = next_key()
  local expected = next_arg()
  if expected ~= '*' and not is_met(expected, revision_of(key, now)) then
    return 0
  end
  local operation = next_arg()
  if expected ~= '*' and operation ~= 'check' and is_reserved_by_another(key) then
    return -1
  end
  local is_put = operation == 'put'
  local record = {key = key, operation = operation, value = is_put and next_arg(), ttl = is_put and next_arg()}
  if operation ~= 'check' and next_arg() == '1' then
    record.index = next_sorted_set()
    record.position = next_arg()
  end
  records[i] = record
end
local jobs = {}
for i = 1, tonumber(next_arg()) do
  jobs[i] = {next_sorted_set(), next_key(), next_arg(), next_arg(), next_arg(), next_arg()}
end
local windows = {}
for i = 1, tonumber(next_arg()) do
  windows[i] = {next_key(), next_arg(), next_arg(), next_arg(), next_arg(), next_arg()}
  local key, _, start, limit = unpack(windows[i])
  if events_since(key, start) >= tonumber(limit) then
    -- The limit is reached, so this call counts nothing. It only corrects stored times that are in the future.
    count(unpack(windows[i]))
    return 0
  end
end
local quota = next_arg() == '1'
  and {key = next_key(), limit = tonumber(next_arg()), expires_at = tonumber(next_arg()), ttl = next_arg(), used = 0}
if quota then
  local stored = redis.call('GET', quota.key)
  if stored then
    local used, _, expires_at = struct.unpack('>I4i8i8', stored)
    quota.used = expires_at > earliest and used or 0
  end
  if quota.used >= quota.limit then
    return 0
  end
end

-- An index expires together with its longest-lived record, so that an index which nobody reads does not stay for ever.
local function add_to_index(record)
  -- PTTL is -1 for an index that never expires, and -2 for one that does not exist yet.
  local index_ttl = redis.call('PTTL', record.index)
  redis.call('ZADD', record.index, 0, record.position)
  if index_ttl == -1 then
    return
  elseif record.ttl == '' then
    redis.call('PERSIST', record.index)
  elseif index_ttl < tonumber(record.ttl) then
    redis.call('PEXPIRE', record.index, record.ttl)
  end
end

-- Redis checks `maxmemory` only at a script's first write, and always allows a deletion. This one deletes nothing.
if may_exceed_memory and is_journaled then
  redis.pcall('HDEL', journal.hash, '')
end

-- Write the jobs first. Their keys are not in KEYS, so Redis can refuse them while the hash slot is being migrated, and
-- that must happen before anything else has changed.
for _, job in ipairs(jobs) do
  enqueue(unpack(job))
end
for _, record in ipairs(records) do
  if record.operation ~= 'check' then
    note_record(record.key, record.value, record.ttl)
  end
  if record.operation == 'put' then
    if record.ttl == '' then
      redis.call('SET', record.key, record.value)
    else
      redis.call('SET', record.key, record.value, 'PX', record.ttl)
    end
    if record.index then
      add_to_index(record)
    end
  end
end
for _ = 1, tonumber(next_arg()) do
  append_journaled(next_key(), next_arg(), next_arg(), next_arg(), earliest)
end

-- Make the deletions last, because an early one would let any commit exceed `maxmemory`.
if quota then
  redis.call('SET', quota.key, struct.pack('>I4i8i8', quota.used + 1, 0, quota.expires_at), 'PX', quota.ttl)
end
for _, window in ipairs(windows) do
  count(unpack(window))
end
for _, record in ipairs(records) do
  if record.operation == 'delete' then
    redis.call('DEL', record.key)
    if record.index then
      redis.call('ZREM', record.index, record.position)
    end
  end
end
for _ = 1, tonumber(next_arg()) do
  redis.call('DEL', next_key())
end
return write_journal(1)
