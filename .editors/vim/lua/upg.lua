-- Connects Neovim 0.7 or newer to `upg lsp`.
local M = {}

-- Returns the nearest directory with lint settings or .git, or nil.
local function root_of(file)
  local directory = vim.fn.fnamemodify(file, ':p:h')
  while vim.fn.getftype(directory .. '/.upg-lint.yml') == '' and vim.fn.getftype(directory .. '/.upg-lint.yaml') == ''
    and vim.fn.getftype(directory .. '/.git') == '' do
    local parent = vim.fn.fnamemodify(directory, ':h')
    if parent == directory then
      return nil
    end
    directory = parent
  end
  return directory
end

-- Neovim 0.7 has no vim.lsp.start, which reuses clients and sets the buffer's options.
local start = vim.lsp.start or function(config)
  local running = vim.tbl_filter(function(client)
    return client.name == config.name and client.config.root_dir == config.root_dir
  end, vim.lsp.get_active_clients())[1]
  vim.lsp.buf_attach_client(0, running and running.id or vim.lsp.start_client(config))
  vim.bo.omnifunc = 'v:lua.vim.lsp.omnifunc'
  vim.bo.tagfunc = 'v:lua.vim.lsp.tagfunc'
end

-- `options` overrides the client configuration: cmd, init_options, on_attach and so on.
function M.setup(options)
  local root
  vim.api.nvim_create_autocmd('FileType', {
    group = vim.api.nvim_create_augroup('upg', {}),
    pattern = 'upg',
    callback = function()
      local file = vim.api.nvim_buf_get_name(0)
      if file == '' or vim.bo.buftype ~= '' then
        return
      end
      -- A file outside any project, such as a library module, joins the server that was used last.
      root = root_of(file) or root or vim.fn.getcwd()
      local config = vim.tbl_extend('keep', options or {}, { name = 'upg', cmd = { 'upg', 'lsp' }, root_dir = root })
      if vim.fn.executable(config.cmd[1]) == 1 then
        start(config)
      else
        vim.notify_once(("Can't run '%s'. Put upg on PATH, or set cmd in require('upg').setup."):format(config.cmd[1]), vim.log.levels.WARN)
      end
    end,
  })
end

return M
