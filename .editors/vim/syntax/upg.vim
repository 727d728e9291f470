if exists('b:current_syntax')
  finish
endif
let b:current_syntax = 'upg'

" The same """ opens and closes a string, so only the start of the file is a safe place to sync.
syntax sync fromstart
syntax cluster upgCode contains=upgName,upgType,upgFunction,upgKeyword,upgConstant,upgNumber,upgBadNumber,upgOperator,upgString,upgComment,upgDoc

" Where several items match, the last one wins. Names are consumed whole, so no item starts in the middle of one.
syntax match upgName /\v%(\w|[^\x01-\x7f])+/
syntax match upgType /\v\u\w*>|%(bool|int|float|string)>|%(list|map)\ze\</
syntax match upgType /\v%(: |-\> |\<)@3<=%(path|duration|size|percent|version|secret|node|json)>\.@!/
syntax match upgFunction /\v<\l\w*\ze\(/

syntax match upgKeyword /\v<%(playbook|module|use|param|inventory|record|fun|probe|action|scope|remote|let|and|or|not|in|matches)\k@!/
syntax match upgKeyword /\v<%(foreach|wait%(\s+until)?|require|ensure|guard|with|step|try|rescue|always|if|then|else|fail|confirm|pause|say|return)\k@!/
syntax match upgConstant /\v<%(true|false|none)\k@!/

" These words can also be names, as in `timeout timeout`, so their neighbors decide.
syntax match upgKeyword /\v<%([-+*/<=] | \> |<in )@3<!%(where|batch|parallel|every|timeout|as|env|stdin|accept|retry|from|%(order|group|apart|spread)\s+by|stop\s+after)\ze\s+%(%(and|or|in|not in|matches|then|else)>)@!%(\k|["([]|-\k)/ nextgroup=upgClauseValue skipwhite
syntax match upgClauseValue /\v%(where|batch|every|timeout|as|env|stdin|accept|retry|from|failures)>/ contained
syntax match upgKeyword /\v<%(%(\k|[])}"]) )@5<=%(<%(remote|probe|as|in|env|stdin) )@7<!secret\ze\s+%("|%(as|in|env|stdin|timeout|accept|retry|on)>)/
syntax match upgKeyword /\v<on\s+%(resume|failure)%(\s+%(rerun|skip|ask))?>/
syntax match upgKeyword /\v<%(<i[nf] )@3<!%(enter|leave|repeating|env)\ze%(\s*\{|\s+%(if|on|every|as)>)/
syntax match upgKeyword /\v<nodes\ze\s+\d|<%(\d )@2<=times>|<%(<retry \S+ )@80<=times>/
syntax match upgKeyword /\v<%(%(\k|[])%"]) )@5<=%(<%(in|return|say|else) )@7<!failures\ze\s*%([{#]|$|%(where|order|batch|parallel|group|apart|spread|unlimited)>)/
syntax match upgKeyword /\v<%(%(\k|[])%"]) )@5<=%(<%(in|if|not|and|or|where|by|batch|parallel|return|say|else) )@9<!unlimited\ze\s*%([{#]|$|%(where|order|batch|parallel|group|apart|spread|stop)>)/
syntax match upgKeyword /\v<type\ze\s+\k+\s*\=\=@!|<group\ze\s+\k+\s*%([{:]|from>)|<discover\ze\s+\k+\s*-\>|<native\ze\s+%(fun|probe|action)>/
syntax match upgKeyword /\v^\s*\zs%(implements\ze\s+%(\k|")|%(required|optional)\ze\s+%(fun|probe|action|scope|type)>)|%(^\s*required )@12<=type>/

" After a dot and before a colon, every word is a name.
syntax match upgName /\v\.@1<=\l\k*|<\l\k*\ze\s*:/
syntax match upgFunction /\v\.@1<=\l\k*\ze\(/

syntax match upgNumber /\v\d+%(\.\d+)?\%?/
syntax match upgBadNumber /\v\d+%(\.\d+){2,}%(-\k+)?|\d+%(\.\d+)?\K\k*/
syntax match upgNumber /\v%(%(\d+%(ms|[smhd]))+|\d+%([kMGT]|[KMGT]i)?B)\k@!/
syntax match upgOperator /\v\?\.|\.\.|!\=|[-+*/<>=|?]/

syntax region upgString start=/"/ excludenl end=/"\|$/ contains=upgEscape,upgBadEscape,upgInterpolation,@Spell
syntax region upgString start=/"""/ end=/"""/ contains=upgInterpolation
syntax match upgBadEscape /\\.\?/ contained
syntax match upgEscape /\\\%([nt"\\$]\|$\)/ contained
syntax region upgInterpolation matchgroup=upgDelimiter start=/\${\%(raw\s\+\)\?/ excludenl end=/}\|$/ contained contains=@upgCode,upgBraces
syntax region upgBraces start=/{/ excludenl end=/}\|$/ contained contains=@upgCode,upgBraces

syntax match upgComment /#.*/ contains=@Spell
syntax match upgDoc /###\@!.*/ contains=upgMark,@Spell
syntax match upgMark /\%(## \)\@3<=@[a-z-]\+/ contained

highlight default link upgType Type
highlight default link upgFunction Function
highlight default link upgKeyword Keyword
highlight default link upgConstant Constant
highlight default link upgNumber Number
highlight default link upgBadNumber Error
highlight default link upgOperator Operator
highlight default link upgString String
highlight default link upgEscape SpecialChar
highlight default link upgBadEscape Error
highlight default link upgDelimiter Special
highlight default link upgComment Comment
highlight default link upgDoc Comment
highlight default link upgMark SpecialComment
