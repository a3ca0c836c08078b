-- Deletes a record, and returns it or false. KEYS: the record.
note_record(KEYS[1], false, false)
local record = redis.call('GETDEL', KEYS[1])
return record and write_journal(record)
