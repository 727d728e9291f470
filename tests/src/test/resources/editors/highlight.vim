" Writes FILE.colors for each FILE argument, in the letters of TokenColors.
let s:letters = {'upgKeyword': 'k', 'upgConstant': 'k', 'upgNumber': 'n', 'upgOperator': 'o', 'upgString': 's', 'upgEscape': 'e',
      \ 'upgDelimiter': 'i', 'upgComment': 'c', 'upgDoc': 'd', 'upgMark': 'd', 'upgBadNumber': 'x', 'upgBadEscape': 'x'}

function s:Colors(index, text) abort
  let columns = map(range(strchars(a:text)), 'byteidxcomp(a:text, v:val) + 1')
  return join(map(columns, 'get(s:letters, synIDattr(synID(a:index + 1, v:val, 1), "name"), ".")'), '')
endfunction

for s:file in argv()
  execute 'edit' fnameescape(s:file)
  call writefile(map(getline(1, '$'), function('s:Colors')), s:file . '.colors')
endfor
qall
