/**
 * The syntax of the rule language. It consists of declarations with a body, clauses that begin with a
 * keyword, and maps of options. New options need no change of the grammar.
 */
parser grammar DistricParser;

options { tokenVocab = DistricLexer; }

// Entry points for whole texts.
expression: expr EOF;
template: textPart* EOF;
fieldPath: path EOF;
fieldType: type EOF;
file: declaration* EOF;
oneDeclaration: declaration EOF;

// Entry points for single clauses. With them, the reader finds all errors of a declaration.
oneRuleClause: ruleClause EOF;
oneChainClause: chainClause EOF;
oneWorkflowClause: earlyClause EOF;
oneSequence: sequence EOF;
oneOrderedFailure: orderedFailure EOF;
oneTestClause: testClause EOF;
oneSetting: setting EOF;
oneDecisionClause: decisionClause EOF;
oneField: fieldDeclaration EOF;

declaration
  : PACKAGE plainName? (VERSION NUMBER)?                                    # packageHeader
  | (SCHEMA | MESSAGE) id (MATCH expr)? (KEY path)? schemaSubject? LEFT_BRACE fieldDeclaration* RIGHT_BRACE # schema
  | CONST id ASSIGN expr                                                    # constantValue
  | LIST id ASSIGN expr                                                     # namedList
  | TABLE id (FROM plainText)? KEY id (COMMA id)* keyMatch?
    ( LIVE LEFT_BRACE fieldDeclaration* RIGHT_BRACE
    | (LEFT_BRACE fieldDeclaration* RIGHT_BRACE)? (ROWS expr | LIVE)?
    )                                                                       # table
  | MACRO id (LEFT_PARENTHESIS (id (COMMA id)*)? RIGHT_PARENTHESIS)? ASSIGN expr # macro
  | RULE id plainText? LEFT_BRACE ruleClause* RIGHT_BRACE                   # rule_
  | CHAIN id plainText? LEFT_BRACE chainClause* RIGHT_BRACE                 # chain
  | WORKFLOW id plainText? LEFT_BRACE earlyClause* (sequence laterClause*)? RIGHT_BRACE # workflow
  | SCHEDULE id plainText plainText? (ZONE plainText)? RUN qualified map? with? # schedule
  | TEST plainText LEFT_BRACE testClause* RIGHT_BRACE                       # test_
  | (ENDPOINT | CONNECTION | WINDOW) id plainText? LEFT_BRACE setting* RIGHT_BRACE # configured
  | DECISION id plainText? (FROM origin=plainText)? LEFT_BRACE decisionClause* RIGHT_BRACE # decisionTable
  | MODEL id title=plainText? FROM origin=plainText modelScores? LEFT_BRACE modelInput* RIGHT_BRACE with? # trainedModel
  ;

/** The word "verify" and a file. The reader checks the word, so that it is no keyword. */
modelScores: NAME plainText;

modelInput: fieldName COLON expr COMMA?;

/** Such as "by prefix". The reader checks the words, so that they are no keywords. */
keyMatch: NAME NAME;

/** The name is "subject", which is no keyword. */
schemaSubject: NAME path;

decisionClause
  : (WHEN | NAME) LEFT_BRACE fieldDeclaration* RIGHT_BRACE                  # decisionColumns
  | NAME cells ANSWER cells                                                 # decisionRow
  | NAME (NAME | CARRY | ALWAYS | ACCEPT | RETRY | plainText)                                         # decisionSetting
  | INPUTS map                                                              # decisionInputs
  ;

cells: cell (COMMA cell)*;
cell: (NOT | NOT_EQUAL)? (cellPart | LEFT_BRACKET cellPart (COMMA cellPart)* RIGHT_BRACKET);
cellPart: NAME | MISSING | cellBound (AND cellBound)? | cellValue (RANGE LESS? cellValue)?;
cellBound: (LESS | LESS_OR_EQUAL | GREATER | GREATER_OR_EQUAL) cellValue;
cellValue: MINUS? (NUMBER | DURATION | PERCENT) | DATE | TRUE | FALSE | plainText | cellExpression;
cellExpression: LEFT_PARENTHESIS expr RIGHT_PARENTHESIS;

setting: (word | clauseWord) (name COLON)? expr (COMMA expr)*;

fieldDeclaration: fieldName QUESTION? COLON type (ASSIGN expr)? COMMA?;

ruleClause
  : ON id                                                                   # ruleOn
  | PRIORITY expr                                                           # rulePriority
  | TAGS expr                                                               # ruleTags
  | ENABLED expr                                                            # ruleEnabled
  | SHADOW expr                                                             # ruleShadow
  | LET id ASSIGN expr                                                      # ruleLet
  | WHEN expr                                                               # ruleWhen
  | EXCEPT plainText? expr                                                  # ruleExcept
  | SET path ASSIGN expr                                                    # ruleSet
  | REMOVE path                                                             # ruleRemove
  | RUN qualified map? with?                                                # ruleRun
  | EMIT plainText map?                                                     # ruleEmit
  | SIGNAL (qualified (DOT plainText)? | plainText DOT name) map? with?     # ruleSignal
  | CANCEL qualified with?                                                  # ruleCancel
  | REPLY map                                                               # ruleReply
  | ADD id expr                                                             # ruleAdd
  | UNCOUNT id                                                              # ruleUncount
  | STOP                                                                    # ruleStop
  ;

with: WITH map;

chainClause
  : MODE NAME                                                               # chainMode
  | id ARROW id (COMMA id)* (IF NAME)?                                      # chainEdge
  ;

/** A clause of the graph form, or one before "steps". */
earlyClause: graphFailure | workflowClause;
graphFailure: ON FAILURE LEFT_BRACE (COMPENSATE | step)* RIGHT_BRACE;

workflowClause
  : INPUT LEFT_BRACE fieldDeclaration* RIGHT_BRACE                          # workflowInput
  | (CONFIGURATION | DEFAULTS) map                                          # workflowDefaults
  | OUTPUT map                                                              # workflowOutput
  | ALLOW map                                                               # workflowAllow
  | LABELS map                                                              # workflowLabels
  | STATE map                                                               # workflowState
  | KEY expr with?                                                          # workflowKey
  | step                                                                    # workflowStep
  ;

/** A step of the graph form. */
step
  : TASK id COLON qualified map? stepPart*
  | WORKFLOW id COLON qualified map? stepPart*
  | SWITCH id COLON expr stepPart* LEFT_BRACE switchCase* (ELSE block)? RIGHT_BRACE
  | FOREACH id COLON id IN expr stepPart* block
  | REPEAT id COLON UNTIL expr stepPart* block
  | WAIT id COLON expr stepPart* (WHILE block)?
  | (FAIL | ESCALATE) id COLON expr stepPart*
  | FINISH id COLON map stepPart*
  ;

stepPart: AFTER id (COMMA id)* | IF expr | with | undo;
undo: UNDO LEFT_BRACE (TASK id COLON qualified map? with?)? RIGHT_BRACE;

switchCase: CASE expr (COMMA expr)* block;
block: LEFT_BRACE (step | carry | roundReply)* RIGHT_BRACE;
roundReply: REPLY map;

/** The name is "then", which is no keyword. The reader checks it, and that the block is a repeat's. */
carry: CARRY id COLON expr NAME expr;

sequence: STEPS orderedBlock;

/** A clause behind "steps". The reader reports a second sequence, and steps of the graph form. */
laterClause: orderedFailure | sequence | workflowClause;
orderedFailure: ON FAILURE LEFT_BRACE (COMPENSATE | orderedStep)* RIGHT_BRACE;

/** A step that runs in written order. It has no "after", and an "if" begins the next step. */
orderedStep
  : (TASK | WORKFLOW) id COLON qualified map? orderedPart* onRefusal?
  | SWITCH id COLON expr orderedPart* LEFT_BRACE orderedCase* (ELSE orderedBlock)? RIGHT_BRACE
  | FOREACH id COLON id IN expr orderedPart* orderedBlock
  | REPEAT id COLON UNTIL expr orderedPart* orderedBlock
  | WAIT id COLON expr orderedPart* (WHILE orderedBlock)? onTimeout?
  | (FAIL | ESCALATE) id COLON expr orderedPart*
  | FINISH id COLON map orderedPart*
  | IF expr orderedBlock elsePart*
  | (PARALLEL | STEPS) orderedBlock
  | CONTINUE
  | COMMIT
  ;

orderedPart: with | undo;
orderedCase: CASE expr (COMMA expr)* orderedBlock;
orderedBlock: LEFT_BRACE (orderedStep | carry | roundReply)* RIGHT_BRACE;

/** The reader checks that only the last one has no condition. */
elsePart: ELSE (IF expr)? orderedBlock;

/** The name is "timeout", which is no keyword. The reader checks it. */
onTimeout: ON NAME orderedBlock;

/** The name is "refusal". The reader checks it, and that the step is a task. */
onRefusal: ON NAME orderedBlock;

testClause
  : AT expr                                                                 # testAt
  | ROWS id expr                                                            # testRows
  | (REPEAT NUMBER)? (AFTER expr)? GIVEN (direct | id? sender? map) with?   # testGiven
  | MOCK qualified mocked? ANSWER (FAULT plainText | expr) with?            # testMock
  | EXPECT MATCH plainId (COMMA plainId)*                                   # expectMatch
  | EXPECT NO MATCH (plainId (COMMA plainId)*)?                             # expectNoMatch
  | EXPECT NO? RUN plainName map?                                           # expectRun
  | EXPECT NO? EMIT plainText map?                                          # expectEmit
  | EXPECT NO? SIGNAL (plainName (DOT plainText)? | plainText DOT name) map? with? # expectSignal
  | EXPECT NO? CANCEL plainName with?                                       # expectCancel
  | EXPECT REPLY map                                                        # expectReply
  | EXPECT (WORKFLOW plainName NAME | NO WORKFLOW plainName NAME?) with?    # expectEnded
  | EXPECT NO? TASK (plainName (DOT plainText)? | plainText DOT name) map? with? # expectTask
  | EXPECT NO? REQUEST plainId plainText map? with?                         # expectRequest
  | EXPECT expr                                                             # expectHolds
  | ALWAYS expr                                                             # testAlways
  | ACCEPT NAME qualified plainText                                         # testAccept
  ;

/** A request in a test that passes no rule. */
direct
  : WORKFLOW plainName map?                                                 # directStart
  | SCHEDULE plainId                                                        # directSchedule
  | SIGNAL (plainName (DOT plainText)? | plainText DOT name) map?           # directSignal
  | (CANCEL | RETRY) plainName                                              # directOperation
  ;

sender: FROM id;

/** A request of a connection, or the name of a secret. */
mocked: plainText | LEFT_PARENTHESIS plainText RIGHT_PARENTHESIS;

expr: disjunction (QUESTION expr COLON expr)?;
disjunction: conjunction (OR conjunction)*;
conjunction: negation (AND negation)*;
negation: NOT negation | comparison;
comparison: coalescing test?;

test
  : comparator coalescing                           # compare
  | NOT? IN coalescing (RANGE coalescing)?          # membership
  | NOT? BETWEEN coalescing AND coalescing          # between
  | IS NOT? (MISSING | PRESENT | NULL)              # presence
  ;

comparator
  : EQUAL | NOT_EQUAL | LESS | LESS_OR_EQUAL | GREATER | GREATER_OR_EQUAL
  | CONTAINS | STARTS_WITH | ENDS_WITH | MATCHES
  ;

coalescing: sum (COALESCE sum)*;
sum: product ((PLUS | MINUS) product)*;
product: signed ((STAR | SLASH | REMAINDER) signed)*;
signed: MINUS signed | postfix (POWER signed)?;
postfix: primary suffix*;

suffix
  : DOT name                                        # member
  | LEFT_BRACKET STAR RIGHT_BRACKET                 # anyElement
  | LEFT_BRACKET expr RIGHT_BRACKET                 # element
  ;

path: reference pathStep*;

pathStep
  : DOT name                                        # pathMember
  | LEFT_BRACKET STAR RIGHT_BRACKET                 # pathAny
  | LEFT_BRACKET NUMBER RIGHT_BRACKET               # pathIndex
  | LEFT_BRACKET (text | RAW_TEXT) RIGHT_BRACKET    # pathKey
  ;

primary
  : literal                                         # constant
  | text                                            # quoted
  | reference LEFT_PARENTHESIS (argument (COMMA argument)* COMMA?)? RIGHT_PARENTHESIS # call
  | reference                                       # field
  | LEFT_PARENTHESIS expr RIGHT_PARENTHESIS         # parentheses
  | LEFT_BRACKET arguments? RIGHT_BRACKET           # list
  | map                                             # mapValue
  ;

map: LEFT_BRACE (pair (COMMA pair)* COMMA?)? RIGHT_BRACE;
arguments: expr (COMMA expr)* COMMA?;
argument: (name COLON | name ANSWER)? expr;
pair: (name | text | RAW_TEXT) COLON expr;

literal
  : NUMBER | MALFORMED_NUMBER | DURATION | SIZE | PERCENT | DATE | RAW_TEXT | TRUE | FALSE | NULL
  ;

text: OPEN_TEXT textPart* CLOSE_TEXT;

textPart
  : CHARACTERS
  | ESCAPE
  | OPEN_PART expr RIGHT_BRACE
  ;

type
  : LEFT_BRACE fieldDeclaration* RIGHT_BRACE
  | typeName LESS type GREATER
  | typeName LEFT_PARENTHESIS plainText (COMMA plainText)* RIGHT_PARENTHESIS
  | typeName
  ;

/** Excludes keywords that could continue the default value of the previous field. */
fieldName: word | QUOTED_NAME | MISSING | PRESENT | clauseWord | declarationWord | plainText;

typeName: NAME | LIST;
plainText: text | RAW_TEXT;

/** The id of a declaration: a name, or any text in quotes. */
id: word | QUOTED_NAME | plainText | clauseWord;

/** A task type or the id of a workflow: names joined by dots, or any text in quotes. */
qualified: (word | QUOTED_NAME | clauseWord) (DOT name)* | TABLE (DOT name)+ | plainText;

// For places where the next clause can follow. Names that are keywords need quotes there.
plainId: word | QUOTED_NAME | CONFIGURATION | plainText;
plainName: (word | QUOTED_NAME | CONFIGURATION) (DOT name)* | TABLE (DOT name)+ | plainText;

/** The first name of a path. Excludes keywords with a meaning at the beginning of an expression. */
reference
  : word | QUOTED_NAME
  | BETWEEN | MATCHES | CONTAINS | STARTS_WITH | ENDS_WITH | MISSING | PRESENT
  | clauseWord | declarationWord
  ;

/** A name after a dot, or a key. It can be any keyword. */
name: reference | AND | OR | NOT | IN | IS | NULL | TRUE | FALSE;

word
  : NAME | ENDPOINT | CONNECTION | DECISION | WINDOW | LIVE | SIGNAL | REPLY | ADD | REQUEST | ALLOW | LABELS
  | ALWAYS | ACCEPT | RETRY
  | STATE | MODEL | UNCOUNT | INPUTS | CANCEL | WHILE | CARRY | FINISH | ESCALATE | FAIL
  | MESSAGE | STEPS | PARALLEL | CONTINUE | COMMIT
  ;

declarationWord
  : PACKAGE | SCHEMA | CONST | LIST | TABLE | MACRO | RULE | CHAIN | WORKFLOW | SCHEDULE | TEST
  ;

clauseWord
  : VERSION | FROM | KEY | ROWS | ON | PRIORITY | TAGS | ENABLED | SHADOW
  | LET | WHEN | EXCEPT | SET | REMOVE | RUN | WITH | EMIT | STOP
  | MODE | IF | INPUT | CONFIGURATION | DEFAULTS | TASK | AFTER | UNDO | FOREACH | SWITCH
  | CASE | ELSE | REPEAT | UNTIL | WAIT | FAILURE | COMPENSATE | OUTPUT | ZONE
  | AT | GIVEN | MOCK | EXPECT | NO | MATCH | FAULT
  ;
