// Jinja's tokens, with Ansible's setting `trim_blocks`. A delimiter's token includes the white space that it removes.
lexer grammar JinjaLexer;

@members {
  /** Open maps. Inside one, two closing braces don't end the expression. */
  private int maps;
}

OUTPUT       : ('{{' '+'? | SPACE* '{{-') -> pushMode(CODE);
COMMENT      : ('{#' | SPACE* '{#-') -> pushMode(IN_COMMENT);
RAW          : TAG 'raw' SPACE* ('%}' | '-%}' SPACE*) -> pushMode(IN_RAW);
IF_TAG       : TAG 'if' -> pushMode(CODE);
ELIF_TAG     : TAG 'elif' -> pushMode(CODE);
ELSE_TAG     : TAG 'else' -> pushMode(CODE);
ENDIF_TAG    : TAG 'endif' -> pushMode(CODE);
FOR_TAG      : TAG 'for' -> pushMode(CODE);
ENDFOR_TAG   : TAG 'endfor' -> pushMode(CODE);
SET_TAG      : TAG 'set' -> pushMode(CODE);
OTHER_TAG    : TAG WORD -> pushMode(CODE);
NAMELESS_TAG : TAG;
TEXT         : ~[{ \t\n]+ | SPACE+ | '{';

fragment TAG   : ('{%' '+'? | SPACE* '{%-') SPACE*;
fragment END   : '%}' '\n'? | '+%}' | '-%}' SPACE*;
fragment SPACE : [ \t\n];
fragment WORD  : [\p{L}_] [\p{L}\p{Nd}_]*;

mode IN_COMMENT;
COMMENT_END  : ('#}' '\n'? | '+#}' | '-#}' SPACE*) -> popMode;
COMMENT_TEXT : . -> skip;

mode IN_RAW;
RAW_END  : TAG 'endraw' SPACE* END -> popMode;
RAW_TEXT : (~[{ \t\n]+ | SPACE+ | '{') -> type(TEXT);

mode CODE;
OUTPUT_END : ('}}' | '-}}' SPACE*) {maps == 0}? -> popMode;
TAG_END    : END {maps == 0}? -> popMode;

IF   : 'if';
ELSE : 'else';
OR   : 'or';
AND  : 'and';
NOT  : 'not';
IN   : 'in';
IS   : 'is';
NAME : WORD;

STRING  : '\'' (~['\\] | '\\' .)* '\'' | '"' (~["\\] | '\\' .)* '"';
FLOAT   : DIGITS ('.' DIGITS EXPONENT? | EXPONENT);
INTEGER : '0' | [1-9] ('_'? [0-9])*;
INDEX   : '.' [0-9]+;

COMPARISON : '==' | '!=' | '<' | '<=' | '>' | '>=';
SIGN       : [-+];
PRODUCT    : '*' | '/' | '//' | '%';
POWER      : '**';
TILDE      : '~';
PIPE       : '|';
DOT        : '.';
COMMA      : ',';
COLON      : ':';
ASSIGN     : '=';
LPAREN     : '(';
RPAREN     : ')';
LBRACKET   : '[';
RBRACKET   : ']';
LBRACE     : '{' {maps++;};
RBRACE     : '}' {maps--;};
BLANK      : [\p{White_Space}]+ -> skip;
UNKNOWN    : .;

fragment DIGITS   : [0-9] ('_'? [0-9])*;
fragment EXPONENT : [eE] [-+]? DIGITS;
