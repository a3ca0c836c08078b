-- Record layout: revision (8 opaque bytes), expiry (big-endian i64, Unix ms), value.

-- Returns the revision of a record, or nil if it is missing or has expired. A corrupt record has a revision that
-- matches no condition, so only unconditional writes and deletes replace it.
local function revision_of(key, now)
  local head = redis.pcall('GETRANGE', key, 0, 15)
  if type(head) ~= 'string' or (#head > 0 and #head < 16) then
    return 'corrupt'
  end
  if #head == 16 and struct.unpack('>i8', head, 9) > now then
    return string.sub(head, 1, 8)
  end
end

-- `expected`: '' for no record, '*' for no condition, or a revision.
local function is_met(expected, current)
  if expected == '*' then return true end
  if expected == '' then return current == nil end
  return current == expected
end
