" :make lints the current file and fills the quickfix list.
let current_compiler = 'upg'

CompilerSet makeprg=upg\ lint\ --format\ concise\ %:p:S
CompilerSet errorformat=%f:%l:%c:\ %t%*[a-z][UPG%n]:\ %m
