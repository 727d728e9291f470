// The templates in Ansible's variables.
parser grammar JinjaParser;

options { tokenVocab = JinjaLexer; }

template : block EOF;

block : piece*;

piece
  : TEXT                                                                                    # Text
  | COMMENT COMMENT_END                                                                     # Comment
  | RAW TEXT* RAW_END                                                                       # Raw
  | OUTPUT expression OUTPUT_END                                                            # Output
  | IF_TAG expression TAG_END block (ELIF_TAG expression TAG_END block)*
      (ELSE_TAG TAG_END block)? ENDIF_TAG TAG_END                                           # If
  | FOR_TAG NAME (COMMA NAME)* IN operation (IF expression)? TAG_END block
      (ELSE_TAG TAG_END block)? ENDFOR_TAG TAG_END                                          # For
  | SET_TAG NAME ((COMMA | DOT) NAME)* ASSIGN expression TAG_END                            # Set
  | OTHER_TAG ~TAG_END* TAG_END                                                             # OtherTag
  ;

expression : operation (IF operation (ELSE expression)?)?;

// From the tightest binding to the loosest. Unlike Python's, Jinja's `**` groups to the left.
operation
  : SIGN* access filter*                                # Filtered
  | operation POWER operation                           # Arithmetic
  | operation PRODUCT operation                         # Arithmetic
  | operation TILDE operation                           # Arithmetic
  | operation SIGN operation                            # Arithmetic
  | operation (COMPARISON | NOT? IN) operation          # Comparison
  | NOT operation                                       # Not
  | operation AND operation                             # Logical
  | operation OR operation                              # Logical
  ;

// A test's only argument needs no parentheses.
filter
  : PIPE qualified arguments?
  | IS NOT? qualified (arguments | access)?
  ;

access
  : access DOT name arguments?                                                              # Member
  | access INDEX                                                                            # Index
  | access LBRACKET from=expression? (COLON to=expression? (COLON step=expression?)?)? RBRACKET # Subscript
  | NAME arguments?                                                                         # Variable
  | STRING+                                                                                 # String
  | (INTEGER | FLOAT)                                                                       # Number
  | LPAREN (expression (COMMA expression)* COMMA?)? RPAREN                                  # Parentheses
  | LBRACKET (expression (COMMA expression)* COMMA?)? RBRACKET                              # List
  | LBRACE (expression COLON expression (COMMA expression COLON expression)* COMMA?)? RBRACE # Map
  ;

arguments : LPAREN (argument (COMMA argument)* COMMA?)? RPAREN;

argument : (NAME ASSIGN)? expression;

qualified : name (DOT name)*;

name : NAME | IF | ELSE | OR | AND | NOT | IN | IS;
