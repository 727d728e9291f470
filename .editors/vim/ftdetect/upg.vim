autocmd BufNewFile,BufRead *.upg setlocal filetype=upg
