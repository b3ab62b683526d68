package io.distric.dsl.source;

import java.util.Arrays;
import java.util.Optional;

/**
 * All kinds of errors and warnings in rule files. The first digit is the area: 1 for the structure
 * of the file, 2 for expressions, 3 for rules, 4 for workflows, 5 for the catalog of a node, 6 for
 * valid features that this release does not support, 7 for probable mistakes. Codes are stable and
 * never reused.
 */
public enum DiagnosticCode {
  MALFORMED_FILE(
      "R101",
      "the file has a syntax error",
      "The cause is often one line above: an unclosed quote, a tab, or a missing colon."),
  DUPLICATE_KEY(
      "R102",
      "an object has a key twice",
      "YAML and JSON do not define which of the two values is used. Keep one of them."),
  ALIAS(
      "R103",
      "YAML aliases are not supported",
      "Aliases (*name) can make a small file use very much memory. Repeat the value, or declare it"
          + " under constants and write {ref: NAME}."),
  TOO_DEEP(
      "R104",
      "the nesting is too deep",
      "Maps, lists, brackets, types or macros are nested too deep. Move parts of the expression to"
          + " a let."),
  UNKNOWN_KEY(
      "R105", "unknown key", "Correct the key, or remove it. Unknown keys are not ignored."),
  MISSING_KEY("R106", "a key is missing", "Add the key that the message names."),
  WRONG_SHAPE(
      "R107",
      "a value has the wrong type",
      "For example, there is a list instead of a text. In YAML, 5 is a number and \"5\" is a text."
          + " The words yes and no are texts too, as in YAML 1.2."),
  UNSUPPORTED_FORMAT("R108", "unknown file name extension", "Use .distric, .yaml, .yml or .json."),
  NUMBER_RANGE(
      "R109",
      "a number exceeds the limits",
      "Numbers can have at most 100 digits and 400 decimal places."),
  BAD_VALUE(
      "R110", "invalid value", "For example, a duration without a unit, or a priority of 1.5."),
  CONFLICTING_KEYS(
      "R111",
      "two keys cannot be used together",
      "For example, both when and conditions contain the condition of a rule. Keep one of them."),
  NOT_READ_YET(
      "R112",
      "not supported by this release",
      "The key is part of the rule language, but this release does not support it. Remove the key,"
          + " or use a later release."),
  MORE_FAULTS(
      "R113",
      "there are more errors than are shown",
      "Correct these errors, then check the file again."),

  UNKNOWN_DECLARATION(
      "R121",
      "unknown declaration",
      "Declarations begin with a keyword, such as rule or workflow."),
  UNKNOWN_CLAUSE(
      "R122", "unknown clause", "Clauses begin with a keyword, such as on, when, run or task."),
  UNCLOSED_BRACE(
      "R123", "a closing brace is missing", "The body of a declaration must end with }."),
  CLAUSE_SYNTAX("R124", "a clause has a syntax error", "The message names the expected words."),

  EXPRESSION_SYNTAX(
      "R201",
      "an expression has a syntax error",
      "This is a valid expression: amount > 1000 and user.country in [\"KP\", \"IR\"]. Texts need"
          + " quotes, == compares two values, and conditions are joined with 'and', 'or' and"
          + " 'not'."),
  BAD_LITERAL(
      "R202",
      "invalid constant",
      "Examples of valid constants: 1_000.50 (number), 250ms 30s 5m 2h 7d 1h30m (durations), 64Ki"
          + " 10Mi 1Gi (sizes), 20% (percentage), @2026-01-15 and @2026-01-15T12:00:00Z (dates)."),
  EXPRESSION_TOO_LARGE(
      "R203",
      "the expression is too large",
      "Move parts of it to a let. Instead of many comparisons of one field, write field in [...]."),
  TYPE_MISMATCH(
      "R204",
      "a value in an expression has the wrong type",
      "For example, a text is never equal to a number, so that the comparison would never be"
          + " true. Write the constant with the type of the field: 1000 is a number, \"1000\" is a"
          + " text."),
  UNKNOWN_FUNCTION(
      "R205",
      "unknown function",
      "Functions are called by name, as in round(amount, 2). The language reference lists all"
          + " functions and their arguments."),
  ARGUMENT_COUNT(
      "R206", "wrong number of arguments", "The message tells how many the function takes."),
  BAD_PATTERN(
      "R207",
      "invalid regular expression",
      "Patterns use the RE2 syntax, which has no look-around and no back-references. In double"
          + " quotes, write each backslash twice; in single quotes, once."),
  EMPTY_RANGE("R208", "the range contains no value", "Write the lower bound first: 100..1000."),
  ANY_ELEMENT(
      "R209",
      "[*] is not allowed here",
      "items[*].sku means the field sku of any element. It can only be used in comparisons,"
          + " such as items[*].sku == \"a\"."),
  UNKNOWN_OPERATOR(
      "R210",
      "unknown operator",
      "The operators of conditions are: equals, not_equals, greater_than, greater_or_equal,"
          + " less_than, less_or_equal, between, in, not_in, contains, starts_with, ends_with,"
          + " matches, exists, missing, is_null."),
  NO_SUCH_OPERATION(
      "R211",
      "the operator cannot be used with these types",
      "For example, a number cannot be subtracted from a text."),
  MISREAD(
      "R212",
      "the expression may not mean what you expect",
      "For example, 2026-01-31 is a subtraction, and 01234 is the number 1234. The hint shows how"
          + " to write the probable meaning."),

  MVEL_OFF(
      "R220",
      "mvel(…) is disabled",
      "MVEL is an expression language for trusted authors. Set catalog.mvel to true in the"
          + " configuration of the node to allow it. Offline tools have the option --mvel."),
  MVEL_TEXT(
      "R221",
      "unsupported MVEL expression",
      "mvel(\"…\") supports paths, constants, + - * / %, comparisons, && || !, ?:, [a, b], ['k' :"
          + " v], contains, in, ~= and some methods. Other parts of MVEL are not allowed."),
  MVEL_NOT_HERE(
      "R222",
      "mvel(…) can only be used in rules",
      "Workflows run on several nodes, which must all get the same result. Compute the value in"
          + " the rule that starts the workflow, and pass it as a parameter."),
  UNKNOWN_COLUMN(
      "R230",
      "the table has no such column",
      "fx[currency].rate reads the column rate of the row whose key is equal to currency."),
  MACRO_ARGUMENT(
      "R231",
      "the macro cannot use this argument",
      "The macro reads the elements of this parameter with [*]. Therefore the argument must be a"
          + " field of the message."),

  DUPLICATE_ID(
      "R301",
      "two declarations have the same id",
      "The ids of rules and workflows must be unique."),
  UNKNOWN_WORKFLOW(
      "R302",
      "unknown workflow",
      "A rule starts a workflow by its id. Until the workflow is applied, each instance that the"
          + " rule starts fails with workflow_missing."),
  READ_BEFORE_SET(
      "R303",
      "a rule reads a field before another rule sets it",
      "Rules with a higher priority are evaluated first, and rules of equal priority in the order"
          + " of their ids. Give the rule that sets the field a higher priority."),
  LET_ORDER("R304", "a let uses itself or a later let", "A let can only use the lets above it."),
  UNKNOWN_SCHEMA("R305", "unknown schema", "The clause 'on' must name a declared schema."),
  BAD_ID(
      "R306", "invalid id", "An id is a text of 1 to 128 characters without control characters."),
  BAD_TARGET(
      "R307",
      "this cannot be set or removed",
      "Only fields can be set and removed, such as user.country. Elements of lists cannot."),
  NO_EFFECT(
      "R308",
      "the rule has no effect",
      "The rule can match, and receipts contain its id, but nothing else happens. Add actions, set"
          + " or remove if a match should have an effect."),

  UNKNOWN_FIELD(
      "R320",
      "the schema does not declare this field",
      "A rule with a schema can read the fields of the schema, and fields that other rules set."
          + " Other fields are usually missing, and then conditions on them are not true."),
  MACRO_CYCLE(
      "R321",
      "macros call each other in a cycle",
      "Each call of a macro is replaced by its expression, so that a macro cannot call itself."),
  BAD_MACRO(
      "R322",
      "invalid macro",
      "A macro cannot have the name of a function, or two parameters with the same name."),
  BAD_TABLE(
      "R323",
      "invalid row in a table",
      "Each row needs a unique key, and all cells must be constants."),
  TABLE_FILE(
      "R324",
      "the file of a table cannot be used, or a cell is probably misread",
      "The file must be in the folder of the rule file or below, end with .csv, and contain CSV in"
          + " UTF-8 or UTF-16 with a header. Write numbers as in 1500.5, without units and"
          + " separators of thousands, and dates as in 2026-01-31."),
  UNKNOWN_RULE("R325", "unknown rule", "Chains and tests name rules by their ids."),
  CHAIN_CYCLE(
      "R326",
      "the edges of a chain form a cycle",
      "No rule in the cycle could be evaluated first. Remove one of the edges."),
  CHAIN_ORDER(
      "R327",
      "an edge leads to a rule that is evaluated earlier",
      "Rules with a higher priority are evaluated first, and rules of equal priority in the order"
          + " of their ids. The rule at the start of an edge must be evaluated before the rule at"
          + " its end."),
  CHAIN_TWICE(
      "R328",
      "a rule is in two chains, or an edge is declared twice",
      "Remove one of the two. If a rule has to be in both chains, join them."),
  BAD_SCHEDULE(
      "R329",
      "invalid cron expression",
      "Write five fields: minute, hour, day of the month, month, day of the week, as in 0 2 * *"
          + " 1-5. Each field is *, a number, a range (1-5), a list (1,15) or a step (*/10)."),
  BAD_ZONE(
      "R330", "unknown time zone", "Use a name of the tz database, such as Europe/Berlin or UTC."),
  NOT_IN_WORKFLOW(
      "R331",
      "workflows cannot use this name",
      "Only rules can use constants, lists, macros and tables. Compute the value in the rule, and"
          + " pass it to the workflow as a parameter."),
  TOO_MANY_EDGES(
      "R332", "the chain is too large", "A chain can have at most 2000 edges. Split it."),
  NOT_CONSTANT(
      "R333", "the value is not constant", "Constants and lists cannot use fields of the message."),
  MISTAKEN_NAME(
      "R334",
      "the name is read as a field of the message",
      "Correct the name. If the message really has such a field, write msg.NAME."),
  BOTH_DAYS(
      "R335",
      "a cron expression has two kinds of days",
      "If the day of the month and the day of the week are set, the schedule runs only on days that"
          + " match both. Many other programs run it on days that match one of them."),

  SET_CAN_REMOVE(
      "R336",
      "a missing value makes 'set' remove the field",
      "A calculation with a missing value is missing, and 'set' then removes its field. Give a row"
          + " of a table or an optional field a default, as in score + (risk[code].points ?? 0)."),
  DUPLICATE_STEP(
      "R401", "two tasks have the same id", "The ids of tasks must be unique in a workflow."),
  UNKNOWN_AFTER("R402", "'after' names an unknown task", "Write ids of tasks in the same list."),
  WORKFLOW_CYCLE(
      "R403",
      "tasks wait for each other in a cycle",
      "None of these tasks could ever start. Remove one of the dependencies."),
  UNKNOWN_NAME(
      "R404",
      "unknown name in a workflow",
      "The expressions of a workflow can use 'input', 'message', and the results of tasks by their"
          + " ids, as in score.result.value."),
  NOT_AFTER(
      "R405",
      "a task reads the result of a task that 'after' does not name",
      "A task always waits for the tasks whose results it reads. Add them to 'after', so that the"
          + " order is visible."),
  UNKNOWN_INPUT(
      "R406", "the workflow has no such input", "Correct the name, or declare the input."),
  UNKNOWN_STEP(
      "R407", "unknown task", "Write the ids of tasks of this workflow, or of their undo tasks."),
  WITHOUT_EFFECT(
      "R408",
      "this has no effect",
      "Nodes ignore this part of the workflow. The message tells why."),
  WRONG_INPUT(
      "R409",
      "the parameters do not match the inputs of the workflow",
      "A required input is missing, or a value does not have the declared type."),
  UNKNOWN_ERROR(
      "R410",
      "no built-in task reports this error code",
      "Built-in tasks report these codes: timeout, http_4xx, http_5xx, a single status such as"
          + " http_503, connect_failed, io_error, plugin_error, failed. Plugins can report other"
          + " codes."),
  UNREADABLE_STEP(
      "R411",
      "expressions cannot read the result of this task",
      "In workflows, the names input, message, instance, error and, if declared, configuration have"
          + " a fixed meaning. A task with such an id runs, but its result cannot be read."),
  UNDO_NEEDS_RESULT(
      "R412",
      "an undo needs a result that may be missing",
      "A task that times out or loses its connection may have had an effect, but it has no result."
          + " If the undo needs the result, it cannot run, and the workflow instance fails. Use a"
          + " value that is known before the task runs, such as an id from input."),
  DEADLINE_OF_TASK(
      "R413",
      "a deadline has no effect on a task",
      "To limit each attempt of a task, use 'timeout'. A deadline limits a whole workflow."),
  INSIDE_FOREACH(
      "R414",
      "a step inside a foreach is read from outside",
      "Such a step has a result for each element. The result of the foreach is the list of them."),
  ELEMENT_NAME(
      "R415",
      "the name of the elements has another meaning",
      "The element of a foreach needs a name that no step and no outer foreach has."),
  ENDLESS_WORKFLOWS(
      "R416",
      "a workflow starts itself",
      "A workflow cannot start itself, not even indirectly. To repeat tasks, use 'repeat'."),

  VALUE_IN_SQL(
      "R417",
      "a value becomes a part of an SQL statement",
      "Nothing in the parameter sql is quoted, so a text from a message can change the statement."
          + " Write ? for each value, and pass the values in the parameter values."),
  DECLARED_TWICE("R501", "an id is declared twice", "Remove one of the two declarations."),
  OWNED(
      "R502",
      "the item belongs to another owner",
      "Change items of a watched folder in their files, and all others through the HTTP API."),
  BAD_PARAMETERS(
      "R503",
      "the task does not accept a parameter",
      "The message names the parameter and tells what the task type expects."),
  UNKNOWN_TASK_TYPE(
      "R504",
      "no worker offers this task type",
      "The tasks wait for a worker. Correct the name, or install the plugin in"
          + " execute.pluginsDir."),
  ITEM_TOO_LONG(
      "R505",
      "a declaration is too large for a catalog",
      "As JSON, a table or list can have 100 million characters, and any other declaration 2"
          + " million. Split it, or remove unused columns."),
  UNREACHABLE_ID(
      "R506",
      "the HTTP API cannot use this id",
      "HTTP clients remove . and .. from paths. Use letters, digits and hyphens."),
  ROLLED_BACK(
      "R507",
      "the content of this file is ignored after a rollback",
      "A rollback has undone this content. To apply it again, change the file."),
  EMPTY_FILE(
      "R508",
      "a file of the watched folder is empty",
      "Its items stay active, because it may still be written. To delete them, delete the file."),
  LIMIT_PER_PARTITION(
      "R509", "each partition has its own limit", "Use the business key as header Message-Key."),

  NEVER_HOLDS(
      "R701",
      "the condition is never true",
      "Its parts contradict each other, or an exception excludes all messages that meet it."),
  ALWAYS_HOLDS(
      "R702",
      "the condition is always true",
      "It does not depend on the message. Correct or remove it."),
  SAID_ALREADY(
      "R703",
      "another condition makes this one unnecessary",
      "Without this condition, the rule matches the same messages. Remove it, or correct it."),
  UNREACHABLE(
      "R704",
      "the rule is never evaluated",
      "An earlier rule always matches and stops the evaluation."),
  SHADOWED(
      "R705",
      "an earlier rule always stops the evaluation",
      "It matches each message that this rule would match. Change the priorities or conditions."),
  OVERLAPPING(
      "R706",
      "two rules with the same priority set the same field",
      "Their ids decide which one is evaluated first, and so the final value. Give the rules"
          + " different priorities to make the order explicit."),
  TWINS("R707", "two rules are identical", "They have the same condition and effects. Remove one."),
  UNUSED("R708", "the declaration is not used", "It can be removed without any effect."),
  MIXED_TYPES(
      "R709",
      "rules compare the same field with values of different types",
      "A text is never equal to a number, so one of the rules never matches."),
  LINT_BUDGET(
      "R710",
      "not all rules were compared",
      "The time to compare them is limited. Raise the limits with --pairs and --seconds."),
  VALIDITY_UNTESTED(
      "R711", "no rule uses is_valid()", "Add a rule for invalid messages, see docs/rules.md.");

  private final String code;
  private final String title;
  private final String help;

  DiagnosticCode(String code, String title, String help) {
    this.code = code;
    this.title = title;
    this.help = help;
  }

  /** The stable code, {@code Rnnn}. */
  public String code() {
    return code;
  }

  /** A short description without a full stop. */
  public String title() {
    return title;
  }

  /** An explanation and a solution. */
  public String help() {
    return help;
  }

  /** Finds a code such as {@code R204}. */
  public static Optional<DiagnosticCode> ofCode(String code) {
    return Arrays.stream(values()).filter(c -> c.code.equalsIgnoreCase(code)).findFirst();
  }
}
