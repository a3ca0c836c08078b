-- Deletes a record, and returns it or false. KEYS: the record.
note_record(KEYS[1], false, false)
local record = redis.call('GETDEL', KEYS[1])
write_journal()
return record
