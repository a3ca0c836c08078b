-- Counts an event against a rate limit, with `count` from `window.lua`.
-- keys: the window. args: the other arguments of `count`.
local function call(keys, args)
  return count(keys[1], unpack(args))
end
