package io.distric.dsl.source;

import java.util.Arrays;
import java.util.Optional;

/**
 * All kinds of errors and warnings in rule files. The first digit is the area: 1 for the structure
 * of the file, 2 for expressions, 3 for rules, 4 for workflows, 5 for the catalog of a node, and 7
 * and 8 for findings of the linter. {@link Mistakes} says which ones are only warnings. Codes are
 * stable and never reused. Each one has an explanation in the resource {@code help.properties}.
 */
public enum DiagnosticCode {
  MALFORMED_FILE("R101", "the file has a syntax error"),
  DUPLICATE_KEY("R102", "an object has a key twice"),
  ALIAS("R103", "YAML aliases are not supported"),
  TOO_DEEP("R104", "the nesting is too deep"),
  UNKNOWN_KEY("R105", "unknown key"),
  MISSING_KEY("R106", "a key is missing"),
  WRONG_SHAPE("R107", "a value has the wrong type"),
  UNSUPPORTED_FORMAT("R108", "unknown file name extension"),
  NUMBER_RANGE("R109", "a number exceeds the limits"),
  BAD_VALUE("R110", "invalid value"),
  CONFLICTING_KEYS("R111", "two keys cannot be used together"),
  NOT_READ_YET("R112", "not supported by this release"),
  MORE_FAULTS("R113", "there are more errors than are shown"),

  YAML_LOSS("R114", "YAML drops or changes a part of a value"),
  UNKNOWN_DECLARATION("R121", "unknown declaration"),
  UNKNOWN_CLAUSE("R122", "unknown clause"),
  UNCLOSED_BRACE("R123", "a closing brace is missing"),
  CLAUSE_SYNTAX("R124", "a clause has a syntax error"),

  BAD_DMN("R130", "a DMN file is invalid"),
  DMN_UNSUPPORTED("R131", "a DMN file uses something that is not supported"),
  DMN_NAME("R132", "a DMN file has no such decision or input"),
  DMN_TOO_LARGE("R133", "a DMN decision is too large"),
  DMN_OVERLAP("R134", "rules of a UNIQUE table in a DMN file overlap"),
  DMN_HIDDEN_DECISION("R135", "a name in a DMN file is a field, and not the required decision"),
  DMN_DEPARTURE("R136", "the engine of a DMN file departs from the standard"),

  EXPRESSION_SYNTAX("R201", "an expression has a syntax error"),
  BAD_LITERAL("R202", "invalid constant"),
  EXPRESSION_TOO_LARGE("R203", "the expression is too large"),
  TYPE_MISMATCH("R204", "a value in an expression has the wrong type"),
  UNKNOWN_FUNCTION("R205", "unknown function"),
  ARGUMENT_COUNT("R206", "wrong number of arguments"),
  BAD_PATTERN("R207", "invalid regular expression"),
  EMPTY_RANGE("R208", "the range contains no value"),
  ANY_ELEMENT("R209", "[*] is not allowed here"),
  UNKNOWN_OPERATOR("R210", "unknown operator"),
  NO_SUCH_OPERATION("R211", "the operator cannot be used with these types"),
  MISREAD("R212", "the expression may not mean what you expect"),

  SHARE_ADDED("R213", "a percentage is added to a value"),
  MVEL_OFF("R220", "mvel(…) is disabled"),
  MVEL_TEXT("R221", "unsupported MVEL expression"),
  MVEL_NOT_HERE("R222", "mvel(…) can only be used in rules"),
  UNKNOWN_COLUMN("R230", "the table has no such column"),
  MACRO_ARGUMENT("R231", "the macro cannot use this argument"),
  LIST_EXPRESSION("R240", "invalid list expression"),
  BAD_NETWORK("R241", "invalid IP network"),
  BAD_ARGUMENT("R242", "the function cannot use this argument"),
  TABLE_KEYS("R243", "the key does not fit the key columns of the table"),
  ALWAYS_MISSING("R250", "the expression never has a value"),
  NEVER_FITS("R251", "the value never fits the comparison or its place"),
  TIME_AS_TEXT("R252", "times or durations are used as texts"),
  LIMIT_WITHOUT_VALUE("R253", "a message passes a limit if a value is missing"),
  START_WITHOUT_VALUE("R254", "the time or key of a start can be missing"),
  NETWORK_AS_TEXT("R255", "a network is compared as a text"),
  TIME_WITHOUT_TYPE("R256", "values that look like times are compared as texts"),
  UNDESCRIBED_RESULT("R257", "the expression does not fit the result that a worker describes"),
  INPUT_CAN_BE_MISSING("R258", "a required input of a workflow gets a value that can be missing"),
  SEARCHED_KEY("R283", "a prefix, network or range of a table is invalid, or overlaps another one"),
  TABLE_NEEDS_LOAD("R284", "after a change, a live table does not find its rows"),
  MODEL_FILE("R289", "the file of a model cannot be used"),
  MODEL_INPUTS("R290", "the inputs of a model do not fit its file"),
  WRONG_RESULTS("R291", "a model or DMN file can give wrong results"),
  MODEL_SCORES("R292", "a model does not give the scores of its library"),
  MODEL_ROUNDS("R293", "a model is computed beyond its best round"),

  DUPLICATE_ID("R301", "two declarations have the same id"),
  UNKNOWN_WORKFLOW("R302", "unknown workflow"),
  READ_BEFORE_SET("R303", "a rule reads a field before another rule sets it"),
  LET_ORDER("R304", "a let uses itself or a later let"),
  UNKNOWN_SCHEMA("R305", "unknown schema"),
  BAD_ID("R306", "invalid id"),
  BAD_TARGET("R307", "this cannot be set or removed"),
  NO_EFFECT("R308", "the rule has no effect"),
  WORKFLOW_NOT_APPLIED("R309", "the workflow of a rule is not applied yet"),

  UNKNOWN_FIELD("R320", "the schema does not declare this field"),
  MACRO_CYCLE("R321", "macros call each other in a cycle"),
  BAD_MACRO("R322", "invalid macro"),
  BAD_TABLE("R323", "invalid row in a table"),
  TABLE_FILE("R324", "the file of a table cannot be used, or a cell is ambiguous"),
  UNKNOWN_RULE("R325", "unknown rule"),
  CHAIN_CYCLE("R326", "the edges of a chain form a cycle"),
  CHAIN_ORDER("R327", "an edge leads to a rule that is evaluated earlier"),
  CHAIN_TWICE("R328", "a rule is in two chains, or an edge is declared twice"),
  BAD_SCHEDULE("R329", "a cron expression is invalid or misleading"),
  BAD_ZONE("R330", "unknown time zone"),
  NOT_IN_WORKFLOW("R331", "workflows cannot use this name"),
  TOO_MANY_EDGES("R332", "the chain is too large"),
  NOT_CONSTANT("R333", "the value is not constant"),
  MISTAKEN_NAME("R334", "the name is read as a field of the message"),
  BOTH_DAYS("R335", "a cron expression has two kinds of days"),

  SET_CAN_REMOVE("R336", "a missing value makes 'set' remove the field"),
  BAD_SCORE("R337", "invalid name or points of a score"),
  READ_BEFORE_ADD("R338", "a rule reads a score before another one adds to it"),
  SHADOW_SCORE("R339", "a rule reads a name to which only shadow rules add"),
  SIGNAL_WITHOUT_KEY("R340", "a signal or cancellation has neither key nor labels"),
  UNKNOWN_SIGNAL("R341", "the workflow never waits for this signal"),
  RECEIVER_WITHOUT_KEY("R342", "the instances of the workflow have no business key"),
  SIGNAL_PER_PARTITION("R343", "a signal reaches only the instances of its partition"),
  SIGNAL_NOT_KEPT("R344", "a failed instance would miss the signal"),
  OTHER_KEY_FORM("R345", "the key of a signal has another form than that of its workflow"),
  BAD_LABEL("R375", "invalid label"),
  UNKNOWN_LABEL("R376", "the workflow does not declare this label"),
  BAD_SELECTION("R377", "labels cannot be combined with key or keep"),
  CONSTANT_KEY("R378", "a key or label is the same for all messages"),
  SHARED_IDEMPOTENCY_KEY("R379", "several effects have one idempotency key"),
  BAD_DECISION("R365", "invalid columns or rows of a decision table"),
  BAD_CELL("R366", "a cell of a decision table is invalid or in doubt"),
  DECISION_FILE("R367", "the file of a decision table cannot be used"),
  NOT_UNIQUE("R368", "rows of a decision table with hit unique overlap"),
  DECISION_READ("R369", "a decision table or model cannot be read in this way"),
  BAD_COLUMN("R370", "the declaration of a column is invalid"),
  CELL_TYPE("R371", "a cell does not fit the type of its column"),
  BAD_WINDOW("R350", "invalid window"),
  UNKNOWN_WINDOW_VALUE("R351", "the window has no such value"),
  WRONG_WINDOW_KEY("R352", "the key does not fit the window"),
  UNCOUNT_WITHOUT_WINDOW("R275", "uncount names no window that counts the message"),
  CANNOT_UNCOUNT("R276", "a value of the window cannot be taken back"),
  NOT_AS_RECEIVED("R353", "a window uses something other than the received message"),
  FACT_NOT_HERE("R354", "a window or live table cannot be read here"),
  STORES_REMOVED_FIELD("R355", "a window stores a field that a rule removes"),
  NOT_LIVE("R356", "the table is not a live table"),
  WINDOW_EMPTIED("R357", "the change empties a window"),
  STILL_READ("R358", "a rule reads a window or live table that the change removes"),
  KEY_REMOVED("R359", "a rule reads a live table by a field that an earlier rule removes"),
  WINDOW_OF_OTHER_MESSAGES("R360", "the messages of a rule never have this window"),
  LATE_BEYOND_WINDOW("R361", "late is longer than its window"),
  SUBJECT_NOT_FOUND("R362", "an erasure cannot find the subject of a schema"),

  DUPLICATE_STEP("R401", "two tasks have the same id"),
  UNKNOWN_AFTER("R402", "'after' names an unknown task"),
  WORKFLOW_CYCLE("R403", "tasks wait for each other in a cycle"),
  UNKNOWN_NAME("R404", "unknown name in a workflow"),
  NOT_AFTER("R405", "a task reads the result of a task that 'after' does not name"),
  UNKNOWN_INPUT("R406", "the workflow has no such input"),
  UNKNOWN_STEP("R407", "unknown task"),
  WITHOUT_EFFECT("R408", "this has no effect"),
  WRONG_INPUT("R409", "the parameters do not match the inputs of the workflow"),
  UNKNOWN_ERROR("R410", "no built-in task reports this error code"),
  UNREADABLE_STEP("R411", "expressions cannot read the result of this task"),
  UNDO_NEEDS_RESULT("R412", "an undo needs a result that may be missing"),
  DEADLINE_OF_TASK("R413", "a deadline has no effect on a task"),
  INSIDE_FOREACH("R414", "a step inside a foreach is read from outside"),
  ELEMENT_NAME("R415", "the name of the elements has another meaning"),
  ENDLESS_WORKFLOWS("R416", "a workflow starts itself"),

  VALUE_IN_SQL("R417", "a value becomes a part of an SQL statement"),
  BAD_SIGN("R445", "the signature of a task is invalid"),
  FOREIGN_OPTION("R446", "a task has an option of another task type"),
  SECRET_ON_COORDINATOR("R447", "a task that coordinators run has a secret"),
  LOST_BETWEEN_ROUNDS("R448", "a round can lose the value that a loop carries"),
  TIME_OF_MESSAGE("R449", "a late step reads the time of the first message"),
  BAD_STORY("R450", "invalid request, secret or roles in a test"),
  UNDO_ON_OTHER_SIGNAL("R451", "undo_on names a signal that its step does not wait for"),
  READS_OWN_BLOCK("R452", "a wait reads a step that runs while it waits"),
  DEFAULT_TOO_LATE("R453", "a duration in the defaults of a workflow reads a step"),
  PATH_AS_TEXT("R455", "a parameter is the text of a path, not its value"),
  BAD_CARRY("R472", "a carried value has a reserved name, or no first value"),
  RESULT_CAN_BE_MISSING("R480", "a step that is read may have no result"),
  BAD_BLOCK("R481", "on timeout, on refusal, continue or commit is incomplete or misplaced"),
  EFFECT_UNTESTED("R482", "a branch on a failure does not test effect_stands"),
  UNDOS_UNDECIDED("R483", "a workflow with an undo does not choose auto_undo"),
  MESSAGE_UNCHECKED("R484", "a rule passes unchecked messages to a workflow with steps"),
  UNKNOWN_IN_SCHEDULE("R463", "a schedule reads a name that has no value"),
  UNKNOWN_IN_STORY("R457", "a test names something that does not exist"),

  MISPLACED_SECRET("R420", "a secret cannot be used here"),
  BAD_SECRET_NAME("R421", "invalid name of a secret"),
  LITERAL_CREDENTIAL("R422", "a credential is written in the catalog"),
  UNKNOWN_CONNECTION("R423", "unknown connection"),
  BAD_CONNECTION("R424", "invalid setting of a connection"),
  BAD_PATH("R425", "the parameters connection and path do not fit"),
  SECRET_TO_ANY_HOST("R426", "data chooses the server that gets a secret"),
  BAD_ROLE("R435", "invalid or missing role"),
  WAIT_WITHOUT_SIGNAL("R436", "the option needs a wait for a signal"),
  WAIT_UNANSWERABLE("R470", "allow.signal refuses all signals of a wait"),
  WRONG_PAYLOAD("R471", "the payload of a signal does not fit its wait"),
  SECOND_START_UNDECIDED("R490", "a key does not say what a second start does"),
  START_CONFLICT("R491", "a start contradicts the key of its workflow"),
  SIGNAL_BY_REUSED_KEY("R492", "a signal can reach the next instance with its key"),
  KEYS_UNKNOWN("R493", "after a change, a used key can run again"),
  PAYLOAD_DEFAULT("R437", "a field of a payload has a default"),
  BAD_ERROR_CODE("R438", "invalid error code"),
  WORKFLOW_CONSTANTS_TOO_LARGE("R439", "the constants of a workflow are too large"),
  KEY_TOO_LATE("R430", "the key of a workflow reads a value that is not known at its start"),
  DECLARED_TWICE("R501", "an id is declared twice"),
  OWNED("R502", "the item belongs to another owner"),
  BAD_PARAMETERS("R503", "the task does not accept a parameter"),
  UNKNOWN_TASK_TYPE("R504", "no worker offers this task type"),
  ITEM_TOO_LONG("R505", "a declaration is too large for a catalog"),
  UNREACHABLE_ID("R506", "the HTTP API cannot use this id"),
  ROLLED_BACK("R507", "the content of this file is ignored after a rollback"),
  EMPTY_FILE("R508", "a file of the watched folder is empty"),
  STRANDS_INSTANCES("R550", "the change strands open instances or dead letters"),
  SCHEDULE_GAP("R551", "after the change, a schedule loses or repeats a run"),
  NOTHING_DECLARED("R552", "the files declare nothing, so the change deletes all their items"),
  LIMIT_PER_PARTITION("R509", "each partition has its own limit"),
  BAD_ENDPOINT("R510", "a setting of an endpoint is invalid"),
  UNKNOWN_ENDPOINT("R511", "the name of an endpoint cannot be used here"),
  ENDPOINT_UNTESTED("R512", "no rule asks whether a message is from this endpoint"),
  WORKFLOW_UNGUARDED("R520", "any client can send a signal that a rule guards"),
  STARTER_ANSWERS("R521", "an endpoint answers the approval of a workflow that it starts"),
  ANSWER_UNDECLARED("R522", "an approval does not declare a field that is read"),
  ISOLATION_UNAVAILABLE("R513", "no worker can isolate this task"),
  TEST_NOT_STORED("R514", "a node neither runs nor stores tests"),
  BAD_SENDER_TEST("R515", "from_role() or from_workflow() cannot be used like this"),
  ANSWER_KEPT("R516", "a rule keeps the answer to an approval"),
  APPROVAL_OPTIONAL("R517", "the failure of an optional step skips an approval"),
  APPROVAL_IDLE("R526", "no task waits for an approval"),
  ANSWER_UNREAD("R527", "nothing reads the answer of an approval"),
  OUTCOME_UNREAD("R528", "a task also runs after a rejection or time-out"),
  HOLDS_NOTHING_BACK("R529", "a task does not wait for a fail or wait"),
  CONDITION_WITHOUT_VALUE("R530", "a condition lacks its value after some outcomes"),
  STEP_NEVER_RUNS("R531", "a step never runs"),
  UNDO_NOT_AT_SIGNAL("R532", "no signal undoes the steps of a wait"),

  // R601 to R605 are retired, and must not get another meaning.

  NEVER_HOLDS("R701", "the condition is never true"),
  ALWAYS_HOLDS("R702", "the condition is always true"),
  SAID_ALREADY("R703", "another condition makes this one unnecessary"),
  UNREACHABLE("R704", "the rule is never evaluated"),
  SHADOWED("R705", "an earlier rule always stops the evaluation"),
  OVERLAPPING("R706", "the names of two rules decide a result"),
  TWINS("R707", "two rules are identical"),
  UNUSED("R708", "the declaration is not used"),
  MIXED_TYPES("R709", "rules compare the same field with values of different types"),
  LINT_BUDGET("R710", "not all rules were compared"),
  DECISION_GAP("R712", "a decision table has no row for some messages"),
  ROWS_OVERLAP("R713", "two rows of a decision table match the same messages"),
  ROW_UNREACHED("R714", "a row of a decision table is never used"),
  DECISION_LINT_LIMIT("R715", "not all gaps and overlaps of a decision table are shown"),
  OVERRULED_START("R716", "a rule starts a workflow although its reply is overruled"),

  LOCALITY_IGNORED("R801", "a locality does not apply to a task"),
  LOOSE_FALLBACK("R802", "?? applies to a whole calculation"),
  FINISH_KEEPS_EFFECT("R803", "a finish leaves the effect of a task that has an undo"),
  FINISH_IN_FOREACH("R804", "a finish in a foreach also ends the other elements"),
  STATUS_OF_START("R805", "the status of a detached step is not that of its workflow"),
  ID_OF_CHILD("R808", "an effect depends on the id of a child instance"),
  TIME_OF_STARTER("R809", "a workflow that starts late reads the time of the first message"),
  CARRY_SUGGESTED("R810", "a loop passes a value on without carry"),
  START_SUGGESTED("R812", "a rule runs and signals a workflow without start"),
  BAD_READING_TASK("R816", "a task does not fit the built-in smtp.send, table.get or workers.list"),
  EARLIER_MEANING("R820", "a stored item keeps the results of an earlier release"),
  NEEDS_UPGRADE("R821", "an item has a form that works only after the upgrade"),
  UTC_DAY_IN_ZONE("R825", "a date constant or today() is read in a time zone"),
  EMPTY_COLUMN("R826", "a list is read from a column that the table does not have"),
  DATE_KEY("R827", "no date finds a key of a table"),
  FINISH_CUTS_ROUND("R835", "a finish stands between two tasks of a round with carry"),
  STATUS_OF_UNDONE("R836", "the status of a task stays completed after its undo"),
  SIGNAL_OF_ANOTHER_ELEMENT("R841", "a wait can take the signal of another element"),
  ANSWER_OF_RULE_AMBIGUOUS("R842", "a rule cannot tell an approval which wait it answers"),
  OPTION_LOST("R850", "a required label or a concurrency key does not reach a task"),
  UNDO_GIVES_UP("R851", "an undo inherits a start_timeout"),
  KEY_IS_NO_LOCK("R852", "concurrency does not hold while a workflow waits"),
  ACCOUNT_REVERSED("R860", "an undo reverses the earlier bookings of an account"),
  SECOND_ACCOUNT("R861", "a detached step can open a second account for a key"),
  MISSED_UNDECIDED("R862", "a schedule passes its planned time, and has no option missed"),
  SUM_CAN_BE_MISSING("R863", "a sum reads an optional field of its elements"),
  LABEL_LIKE_FIELD("R864", "the fixed value of a label looks like the name of a field"),
  ROW_FROM_ITSELF("R870", "a workflow writes a live row that is computed from the same row"),
  END_BEHIND_POINT("R881", "a fail or cancellation leaves an effect without an undo"),
  REFUSAL_SUGGESTED("R882", "the failure of an optional task decides a branch"),
  REPEATED_BY_REPLACE("R884", "a replacing start repeats a task that has no undo"),
  RAW_VALUE_IN_BODY("R885", "a value in the text of a structured body is not escaped"),
  BODY_FORMAT("R886", "a body does not fit its format"),
  UNESCAPABLE_VALUE("R887", "a value stands where it cannot be escaped"),
  MIXED_TEXT("R888", "a task gets a text in which values are already mixed with written text"),
  UNFILLED_PLACEHOLDER(
      "R889", "the placeholders of a URL or an SQL statement do not get their values");

  private final String code;
  private final String title;

  DiagnosticCode(String code, String title) {
    this.code = code;
    this.title = title;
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
    return DiagnosticHelp.of(code);
  }

  /** Adds to the hint of a warning how an author turns it off. */
  public String unlessIntended(String hint) {
    return (hint.isEmpty() ? "if" : hint.endsWith("?") ? hint + " If" : hint + "; if")
        + " it is intended, add the comment 'intended: "
        + code
        + "' to the declaration";
  }

  /** Finds a code such as {@code R204}. */
  public static Optional<DiagnosticCode> ofCode(String code) {
    return Arrays.stream(values()).filter(c -> c.code.equalsIgnoreCase(code)).findFirst();
  }
}
