-- Forward auth for HAProxy 2.6 or later. See haproxy.cfg in this directory.

-- Postern's listen address. Add this proxy's IP address to trusted_proxies.
local postern = "http://127.0.0.1:3000/api/v1/forward-auth"

-- Request headers to send to Postern.
local asked = {
  "accept", "accept-language", "authorization", "cookie", "origin", "referer", "sec-fetch-mode",
  "sec-fetch-site", "sec-websocket-key", "x-requested-with",
}
-- Response headers to forward to the application.
local told = {
  "remote-user", "remote-email", "remote-name", "remote-groups", "remote-level", "cookie", "authorization",
}

local function gate(txn)
  local headers = {
    ["x-forwarded-method"] = { txn.sf:method() },
    ["x-forwarded-proto"] = { txn.sf:ssl_fc() == "1" and "https" or "http" },
    -- Not req_hdr, which takes `a,b` for two hosts.
    ["x-forwarded-host"] = { txn.sf:req_fhdr("host") },
    ["x-forwarded-uri"] = { txn.sf:pathq() },
    ["x-forwarded-for"] = { txn.sf:src() },
  }
  local sent = txn.http:req_get_headers()
  for _, name in ipairs(asked) do
    if sent[name] then
      headers[name] = {}
      -- HAProxy counts them from 0.
      for at = 0, #sent[name] do headers[name][at + 1] = sent[name][at] end
    end
  end
  local answer = core.httpclient():get({ url = postern, headers = headers, timeout = 5000 })
  if answer.status == 200 then
    -- Many applications read `remote_user` like `remote-user`, and take the path from headers such as `script_name`.
    for name in pairs(sent) do
      if name:find("[^%w-]") then txn.http:req_del_header(name) end
    end
    for _, name in ipairs({ "forwarded", "x-forwarded-prefix", "x-real-ip", "x-original-url", "x-rewrite-url" }) do
      txn.http:req_del_header(name)
    end
    -- Allow only WebSocket upgrades. `Upgrade: h2c` would let a client smuggle requests past forward auth.
    local upgrade = sent["upgrade"]
    if upgrade and (upgrade[1] or upgrade[0]:lower() ~= "websocket") then txn.http:req_del_header("upgrade") end
    for _, name in ipairs({ "x-forwarded-for", "x-forwarded-proto", "x-forwarded-host" }) do
      txn.http:req_set_header(name, tostring(headers[name][1]))
    end
    for _, name in ipairs(told) do
      txn.http:req_del_header(name)
      local value = answer.headers[name] and answer.headers[name][0] or ""
      if value ~= "" then
        txn.http:req_add_header(name, value)
        -- HAProxy silently drops a header that does not fit.
        if txn.f:req_fhdr_cnt(name) == 0 then
          txn:Warning("postern-gate: no room for " .. name .. "; raise tune.maxrewrite")
          txn:done(txn:reply({ status = 500 }))
          return
        end
      end
    end
    txn:set_var("txn.postern", "allowed")
    return
  end
  local reply = txn:reply({ status = answer.status >= 300 and answer.status or 503, body = answer.body })
  for name, values in pairs(answer.headers or {}) do
    if name ~= "content-length" and name ~= "connection" and name ~= "transfer-encoding" then
      for _, value in pairs(values) do reply:add_header(name, value) end
    end
  end
  txn:done(reply)
end

core.register_action("postern-gate", { "http-req" }, gate)
