-- Edits edit.upg with Neovim's own LSP commands and records what the user sees in session.out.
local TIMEOUT = 180000
local seen = {}

local function record(label, text)
  table.insert(seen, label .. ': ' .. text)
end

local function await(what, condition)
  assert(vim.wait(TIMEOUT, condition, 20), 'Timed out waiting for ' .. what .. '\n' .. vim.inspect({ seen, vim.diagnostic.get() }))
end

local function go_to(text)
  assert(vim.fn.search(text, 'cw') > 0, text .. ' not found')
end

local function await_error()
  local function first()
    return vim.diagnostic.get(0, { severity = vim.diagnostic.severity.ERROR })[1]
  end
  await('an error', function() return first() ~= nil end)
  local found = first()
  record('error', vim.split(found.message, '\n')[1] .. ' at ' .. vim.fn.getline(found.lnum + 1):sub(found.col + 1, found.end_col))
end

local function await_clean()
  await('no diagnostics', function() return #vim.diagnostic.get() == 0 end)
end

local function edit(what, command)
  local before = vim.b.changedtick
  command()
  await(what, function() return vim.b.changedtick ~= before end)
  record(what, vim.fn.getline(11))
end

local clients = vim.lsp.get_clients or vim.lsp.get_active_clients
local playbook = vim.api.nvim_get_current_buf()
record('syntax', vim.fn.synIDattr(vim.fn.synID(1, 1, 1), 'name'))
await_error()

go_to('lable')
vim.ui.select = function(items, _, choose) choose(items[1], 1) end
edit('quick fix', vim.lsp.buf.code_action)
await_clean()
edit('format', function() (vim.lsp.buf.format or vim.lsp.buf.formatting)({ async = true }) end)
go_to('label(node')
edit('rename', function() vim.lsp.buf.rename('title') end)
record('rename', vim.fn.getline(8))

go_to('title(node')
vim.lsp.buf.hover()
await('the hover window', function() return vim.fn.winnr('$') == 2 end)
record('hover', vim.fn.matchstr(table.concat(vim.fn.getbufline(vim.fn.winbufnr(2), 1, '$'), ' '), 'Returns[^.]*.'))

go_to([[node\.\zshome]])
local response = vim.lsp.buf_request_sync(0, 'textDocument/completion', vim.lsp.util.make_position_params(0, 'utf-16'), TIMEOUT)[1].result
local labels = vim.tbl_map(function(item) return item.label end, response.items or response)
record('completion', vim.fn.matchstr(labels, '^home$') .. ' through ' .. vim.bo.omnifunc)

-- The inventory has only one node.
vim.cmd([[silent 4s/nodes 1/nodes 3/]])
await('an inventory error', function() return #vim.diagnostic.get() > 0 end)
record('inventory', vim.split(vim.diagnostic.get()[1].message, '\n')[1])
vim.cmd([[silent 4s/nodes 3/nodes 1/]])
await_clean()
vim.cmd('silent write')
record('upg lint', vim.trim(vim.fn.system({ 'upg', 'lint', vim.api.nvim_buf_get_name(0) })))

go_to('trim')
vim.lsp.buf.definition()
await('the library file', function() return vim.api.nvim_get_current_buf() ~= playbook end)
record('definition', vim.fn.expand('<cword>') .. ' in ' .. vim.fn.expand('%:t'))
record('servers', #clients())
record('attached', tostring(vim.lsp.buf_is_attached(0, 1)))

vim.lsp.stop_client(clients())
await('the server to exit', function() return #clients() == 0 end)
vim.fn.writefile(seen, 'session.out')
vim.cmd('qall')
