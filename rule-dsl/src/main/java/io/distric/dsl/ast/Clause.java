package io.distric.dsl.ast;

import io.distric.dsl.value.Value;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clauses of the rule language, in the order in which they are printed. Readers, printers,
 * editors, the JSON Schema and the reference take keywords, YAML keys and help texts from here.
 */
public enum Clause {
  PACKAGE(Parent.FILE, "package", "package", "Name and version of the file."),
  SCHEMA(DeclarationKind.SCHEMA),
  CONSTANT(DeclarationKind.CONSTANT),
  LIST(DeclarationKind.LIST),
  TABLE(DeclarationKind.TABLE),
  MACRO(DeclarationKind.MACRO),
  RULE(DeclarationKind.RULE),
  CHAIN(DeclarationKind.CHAIN),
  WORKFLOW(DeclarationKind.WORKFLOW),
  SCHEDULE(DeclarationKind.SCHEDULE),
  TEST(DeclarationKind.TEST),
  ENDPOINT(DeclarationKind.ENDPOINT),
  CONNECTION(DeclarationKind.CONNECTION),
  WINDOW(DeclarationKind.WINDOW),
  DECISION(DeclarationKind.DECISION),
  MODEL(DeclarationKind.MODEL),
  MESSAGE(
      Parent.FILE,
      Schema.MESSAGE,
      "schemas",
      "Declares the fields of a kind of message, and refuses each message that violates them."),

  ON(Parent.RULE, "on", "on", "Evaluates the rule only for messages of this schema."),
  PRIORITY(
      "priority",
      "Rules with a higher priority are evaluated first. The default is 0.",
      rule -> Value.Num.of(rule.priority()),
      Value.Num.of(0)),
  ENABLED(
      "enabled",
      "`false` turns the rule off.",
      rule -> Value.Bool.of(rule.enabled()),
      Value.Bool.TRUE),
  SHADOW(
      "shadow",
      "`true` evaluates the rule without running its actions. Receipts do not list it.",
      rule -> Value.Bool.of(rule.shadow()),
      Value.Bool.FALSE),
  TAGS(Parent.RULE, "tags", "tags", "Labels that help to find rules."),
  LET(Parent.RULE, "let", "let", "Names an expression for the clauses below."),
  WHEN(
      Parent.RULE,
      "when",
      "when",
      "Condition of the rule. Comparisons with a missing field are not true."),
  EXCEPT(Parent.RULE, "except", "except", "The rule does not match if this condition holds."),
  SET(Parent.RULE, "set", "set", "Sets a field for later rules and for workflows."),
  REMOVE(Parent.RULE, "remove", "remove", "Removes a field for later rules and for workflows."),
  RUN(Parent.RULE, "run", "actions", "Starts a workflow with these parameters."),
  EMIT(Parent.RULE, "emit", "actions", "Publishes an event to the event streams."),
  SIGNAL(
      Parent.RULE,
      "signal",
      "actions",
      "Sends a signal to the instance with a business key, or to all instances with labels: `signal"
          + " order.shipped with { key: order_id }`."),
  CANCEL(
      Parent.RULE,
      "cancel",
      "actions",
      "Cancels the open instances with a business key or with labels: `cancel order with { key:"
          + " order_id }`."),
  ADD(Parent.RULE, "add", "actions", "Adds points to a score, which begins at 0: `add risk 50`."),
  REPLY(Parent.RULE, "reply", "actions", "Puts values into the field `reply` of the receipt."),
  UNCOUNT(Parent.RULE, "uncount", "actions", "Takes the message out of a window: `uncount daily`."),
  STOP(Parent.RULE, "stop", "actions", "Skips all later rules, also with the same priority."),
  RUN_WITH(Parent.RUN, "with", "", "Options, such as `timeout` and `retry`."),

  MODE(
      Parent.CHAIN,
      "mode",
      "mode",
      "`first` ends the chain after the first match with a `run`, `signal`, `cancel`, `emit` or"
          + " `reply`. `all` continues."),
  EDGE_IF(Parent.EDGE, "if", "if", "`a -> b if unmatched` evaluates `b` if `a` did not match."),

  INPUT(Parent.WORKFLOW, "input", "input", "Parameters that the `run` clause of a rule provides."),
  KEY(Parent.WORKFLOW, "key", "key", "Business key of each instance, such as `input.id`."),
  LABELS(
      Parent.WORKFLOW,
      "labels",
      "labels",
      "Values by which lists and rules find instances: `labels { customer: input.customer }`."),
  ALLOW(
      Parent.WORKFLOW,
      "allow",
      "allow",
      "Roles that may start the workflow without a rule (`start`), signal it (`signal`), or read"
          + " its state (`read`)."),
  CONFIGURATION(
      Parent.WORKFLOW,
      "configuration",
      "configuration",
      "Constant values, which expressions read as `configuration.KEY`."),
  DEFAULTS(Parent.WORKFLOW, "defaults", "defaults", "Default options of all tasks."),
  STEPS(
      Parent.WORKFLOW, "steps", "steps", "The steps of the workflow, which run in written order."),
  ON_FAILURE(
      Parent.WORKFLOW,
      "on",
      "on_failure",
      "`on failure { … }` runs after a task has failed and has no retries left."),
  OUTPUT(Parent.WORKFLOW, "output", "output", "Result of the workflow."),
  STATE(
      Parent.WORKFLOW,
      "state",
      "state",
      "Values that an instance shows of itself: `state { balance: rounds.balance }`."),

  TASK(Parent.STEPS, "task", "task", "Runs a task: `task id: type { parameters }`."),
  SWITCH(
      Parent.STEPS,
      "switch",
      "switch",
      "Compares a value with each case, and runs the steps of the first equal one."),
  FOREACH(Parent.STEPS, "foreach", "foreach", "Runs steps for each element of a list."),
  REPEAT(Parent.STEPS, "repeat", "repeat", "Repeats steps until a condition holds."),
  WAIT(Parent.STEPS, "wait", "wait", "Waits for a signal or for a time."),
  FAIL(Parent.STEPS, "fail", "fail", "Fails the workflow with an error code: `fail id: \"code\"`."),
  ESCALATE(
      Parent.STEPS,
      "escalate",
      "escalate",
      "Hands the instance to an operator as a dead letter, and undoes nothing: `escalate id:"
          + " \"code\"`."),
  FINISH(
      Parent.STEPS,
      "finish",
      "finish",
      "Completes the workflow early with an output: `finish id: { outcome: \"declined\" }`."),
  CHILD(
      Parent.STEPS,
      "workflow",
      "workflow",
      "Runs another workflow and waits for its end: `workflow id: other { parameters }`."),

  BRANCH(
      Parent.ORDERED,
      "if",
      "if",
      "Runs the first block whose condition holds: `if a { … } else if b { … } else { … }`."),
  PARALLEL(
      Parent.ORDERED,
      "parallel",
      "parallel",
      "Starts all its entries at once, and ends when all have ended."),
  SEQUENCE(Parent.ORDERED, "steps", "steps", "Joins several steps to one branch of a `parallel`."),
  COMMIT(
      Parent.ORDERED,
      "commit",
      "commit",
      "The point of no return: a later failure does not undo the earlier steps."),
  CONTINUE(
      Parent.ORDERED,
      "continue",
      "continue",
      "Ends a path through `on timeout` or `on refusal`. The workflow goes on behind the wait or"
          + " task."),
  ON_TIMEOUT(
      Parent.ORDERED_WAIT,
      "on",
      "on_timeout",
      "`on timeout { … }` runs if the signal does not arrive in time."),
  ON_REFUSAL(
      Parent.ORDERED_TASK,
      "on",
      "on_refusal",
      "`on refusal { … }` runs if the receiver says no for good, and no effect stands."),

  CARRY(
      Parent.REPEAT,
      "carry",
      "carry",
      "A value that each round passes to the next one: `carry total: 0 then rounds.total + 1`."),
  ROUND_REPLY(
      Parent.REPEAT,
      "reply",
      "reply",
      "The reply to the signal of a round, computed at its end: `reply { total: rounds.total }`."),

  AFTER(
      Parent.STEP,
      "after",
      "after",
      "Steps that must end before this one starts. Only in the graph form."),
  IF(
      Parent.STEP,
      "if",
      "if",
      "Skips the step if this condition does not hold. Only in the graph form."),
  WITH(Parent.STEP, "with", "", "Options of the step, such as `timeout` and `retry`."),
  UNDO(
      Parent.STEP,
      "undo",
      "undo",
      "Task that reverses this task after a failure or cancellation. `undo {}`: the effect may"
          + " stay."),

  WHILE(
      Parent.STEP,
      "while",
      "while",
      "Steps that run while a `wait` is open. They are stopped when it ends."),

  AT(Parent.TEST, "at", "at", "Time of the test: `at @2026-01-15T12:00:00Z`."),
  TEST_ROWS(Parent.TEST, "rows", "rows", "Rows of a live table: `rows blocked [{ card: 1 }]`."),
  TEST_REPEAT(Parent.TEST, "repeat", "", "Sends a message several times: `repeat 5 given { … }`."),
  TEST_AFTER(Parent.TEST, "after", "", "Advances the clock first: `after 2d given { … }`."),
  GIVEN(
      Parent.TEST,
      "given",
      "given",
      "Message to evaluate. `given workflow`, `given schedule` and `given signal` pass no rule."),
  MOCK(
      Parent.TEST,
      "mock",
      "mocks",
      "Result of a task: `mock ml.score => { … }`. `with { takes: 5m }` delays it."),
  EXPECT(
      Parent.TEST,
      "expect",
      "expect",
      "Expected result: `match`, `run`, `emit`, `reply`, `signal`, `cancel`, `request`,"
          + " `workflow`, `task`, or a condition. `no` expects that something never happens."),
  ALWAYS(
      Parent.TEST,
      "always",
      "expect",
      "A condition on the effects at the end of this story, and of each one that `--explore`"
          + " derives from it: `always length(order.charge.effects) <= 1`."),
  ACCEPT(
      Parent.TEST,
      "accept",
      "expect",
      "Accepts a finding of `--explore`, with a reason: `accept repeated quote \"it only"
          + " computes\"`.");

  /** The part of a file that a clause belongs to. */
  public enum Parent {
    FILE("Declarations of a file"),
    RULE("Clauses of a rule"),
    RUN("After the parameters of `run`"),
    CHAIN("Clauses of a chain"),
    EDGE("After an edge of a chain"),
    WORKFLOW("Clauses of a workflow"),
    STEPS("Steps of a workflow"),
    REPEAT("Beside the steps of a `repeat`"),
    STEP("After the parameters of a step"),
    ORDERED("Further steps of a workflow with `steps`"),
    ORDERED_WAIT("After a `wait` of a workflow with `steps`"),
    ORDERED_TASK("After a `task` of a workflow with `steps`"),
    TEST("Clauses of a test");

    private final String title;

    Parent(String title) {
      this.title = title;
    }

    /** Heading in the reference. */
    public String title() {
      return title;
    }
  }

  /** Keywords that only occur inside clauses. */
  public static final Set<String> INNER_KEYWORDS =
      Set.of(
          ("version from key rows failure compensate case else until zone no match error live"
                  + " request inputs retry")
              .split(" "));

  /** Keywords that are also valid wherever a name is. */
  public static final Set<String> ALSO_NAMES =
      Stream.concat(
              DeclarationKind.ALL.stream()
                  .filter(DeclarationKind::isAlsoName)
                  .map(DeclarationKind::keyword),
              Stream.of(
                  "live",
                  "signal",
                  "cancel",
                  "reply",
                  "add",
                  "uncount",
                  "always",
                  "accept",
                  "retry",
                  "request",
                  "allow",
                  "labels",
                  "state",
                  "inputs",
                  "while",
                  "carry",
                  "finish",
                  "escalate",
                  "fail",
                  "message",
                  "steps",
                  "parallel",
                  "continue",
                  "commit"))
          .collect(Collectors.toUnmodifiableSet());

  /** The clauses of a rule that are actions. Each has a record in {@link Effect}. */
  public static final List<Clause> ACTIONS =
      of(Parent.RULE).stream()
          .filter(it -> it == SET || it == REMOVE || it.key.equals("actions"))
          .toList();

  /** The clauses of a rule that have a default value. */
  public static final List<Clause> WITH_DEFAULT =
      of(Parent.RULE).stream().filter(c -> c.defaultValue != Value.Null.NULL).toList();

  public static final SequencedSet<String> KEYS_WITH_DEFAULT =
      unique(WITH_DEFAULT.stream().map(Clause::key).toList());

  private final Parent parent;
  private final String keyword;
  private final String key;
  private final String help;

  @SuppressWarnings("ImmutableEnumChecker") // a lambda without state
  private final Function<Rule, Value> value;

  @SuppressWarnings("ImmutableEnumChecker") // a constant
  private final Value defaultValue;

  Clause(DeclarationKind kind) {
    this(Parent.FILE, kind.keyword(), kind.section(), kind.help());
  }

  Clause(Parent parent, String keyword, String key, String help) {
    this(parent, keyword, key, help, _ -> Value.Null.NULL, Value.Null.NULL);
  }

  /** A clause of a rule with a constant value. */
  Clause(String keyword, String help, Function<Rule, Value> value, Value defaultValue) {
    this(Parent.RULE, keyword, keyword, help, value, defaultValue);
  }

  Clause(
      Parent parent,
      String keyword,
      String key,
      String help,
      Function<Rule, Value> value,
      Value defaultValue) {
    this.parent = parent;
    this.keyword = keyword;
    this.key = key;
    this.help = help;
    this.value = value;
    this.defaultValue = defaultValue;
  }

  /** First word of the clause in the rule language. */
  public String keyword() {
    return keyword;
  }

  /** Key in YAML and JSON; empty if the clause has no key of its own. */
  public String key() {
    return key;
  }

  /** One or two sentences in Markdown. */
  public String help() {
    return help;
  }

  /** The value of this clause in a rule; {@link Value.Null} if the clause has no default value. */
  public Value value(Rule rule) {
    return value.apply(rule);
  }

  public boolean isDefault(Rule rule) {
    return value(rule).equals(defaultValue);
  }

  public static List<Clause> of(Parent parent) {
    return Arrays.stream(values()).filter(clause -> clause.parent == parent).toList();
  }

  /** The YAML keys of the clauses of a parent. */
  public static SequencedSet<String> keys(Parent parent) {
    return unique(of(parent).stream().map(Clause::key).filter(key -> !key.isEmpty()).toList());
  }

  /** The keywords of the clauses of a parent. */
  public static SequencedSet<String> keywords(Parent parent) {
    return unique(of(parent).stream().map(Clause::keyword).toList());
  }

  private static SequencedSet<String> unique(List<String> words) {
    return Collections.unmodifiableSequencedSet(new LinkedHashSet<>(words));
  }
}
