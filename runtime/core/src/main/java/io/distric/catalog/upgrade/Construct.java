package io.distric.catalog.upgrade;

import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.Declaration.OfItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.item.SecretUses;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.Connections;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.expand.TaskSettings;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.trees.ModelSettings;
import io.distric.dsl.trees.TreeModel;
import io.distric.dsl.value.CronTimes;
import io.distric.dsl.value.Value;
import io.distric.protocol.HttpNeeds;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A part of the rule language that older releases do not know. {@link UpgradeGate} refuses it until
 * the cluster has its feature. Add each new part of the language to {@link #ALL}.
 *
 * @param feature the feature that begins with the same release
 * @param use continues a sentence that begins with the item, such as "uses foreach, which"
 * @param isIn whether an item contains it; descriptor sets have no declaration
 */
public record Construct(
    EngineFeature feature, String use, BiPredicate<ItemKey, @Nullable Declaration> isIn) {

  private static final String COMPUTED_TIME = "'until' or an expression as a duration in an option";

  private static final String COMPUTED_SCHEDULING =
      "'start_timeout', 'concurrency', 'fair' or a computed label in 'locality'";

  static final List<Construct> ALL =
      List.of(
          kind(EngineFeature.ALL_STEPS, ItemKind.DESCRIPTOR),
          kind(EngineFeature.SCHEDULES, ItemKind.SCHEDULE),
          item(EngineFeature.WRITTEN_ORDER, "'steps'", Workflow.class, Workflow::isOrdered),
          step(EngineFeature.REFUSAL_BLOCKS, "'on refusal'", Control.OnRefusal.class::isInstance),
          item(
              EngineFeature.LAST_DAY_OF_MONTH,
              "'L' for the last day",
              Schedule.class,
              it -> CronTimes.hasLastDay(it.cron())),
          item(EngineFeature.SUBJECTS, "'subject'", Schema.class, it -> it.subject().isPresent()),
          item(EngineFeature.ENFORCED_MESSAGES, "'message'", Schema.class, Schema::isMessage),
          kind(EngineFeature.DECISION_TABLES, ItemKind.DECISION),
          item(EngineFeature.DMN_FILES, "a DMN file", Decision.class, it -> it.dmn().isPresent()),
          item(
              EngineFeature.NAMED_DMN_ENGINES,
              "'engine'",
              Decision.class,
              it -> it.dmn().flatMap(DmnSource::engine).isPresent()),
          item(
              EngineFeature.IP_COLUMNS,
              "the type ip",
              Decision.class,
              it -> it.when().stream().anyMatch(Decision.Column::ip)),
          item(
              EngineFeature.COMPUTED_CELLS,
              "an expression in a cell",
              Decision.class,
              Decision::computes),
          kind(EngineFeature.MODELS, ItemKind.MODEL),
          item(
              EngineFeature.MODEL_SETTINGS,
              "'verify', 'rounds', 'missing' or 'categories'",
              TrainedModel.class,
              it -> !it.settings().equals(ModelSettings.NONE)),
          item(
              EngineFeature.MODEL_SETTINGS,
              "UBJSON",
              TrainedModel.class,
              it -> it.trees().filter(TreeModel::isBinary).isPresent()),
          item(
              EngineFeature.MODEL_SETTINGS,
              "a file with ordered categories, or with both names and codes",
              TrainedModel.class,
              it -> it.trees().filter(TreeModel::hasMixedCategories).isPresent()),
          kind(EngineFeature.CONNECTIONS, ItemKind.CONNECTION),
          setting(EngineFeature.CONNECTION_LIMITS, SettingWord.RATE),
          setting(EngineFeature.CONNECTION_LIMITS, SettingWord.RUNNING),
          item(
              EngineFeature.TOKEN_PARAMETERS,
              "'parameters' in oauth2",
              Configured.class,
              Construct::hasTokenParameters),
          step(EngineFeature.SECRETS, "secret()", step -> !SecretUses.of(step).isEmpty()),
          // from_endpoint needs no entry, because it must name an endpoint of the catalog.
          kind(EngineFeature.ENDPOINTS, ItemKind.ENDPOINT),
          setting(EngineFeature.SENDER_ROLES, SettingWord.ROLES),
          setting(EngineFeature.ENDPOINT_IDS, SettingWord.REMEMBER),
          scheme(
              EngineFeature.MORE_SCHEMES,
              "svix, slack or shopify",
              it -> it.onlyVerifies() && !it.sendsSecret()),
          scheme(EngineFeature.UNSIGNED_WEBHOOKS, "bearer or basic", Endpoint.Scheme::sendsSecret),
          item(
              EngineFeature.TOKEN_HEADERS,
              "an option of bearer",
              Configured.class,
              it -> !EndpointSettings.tokenOptions(it).isEmpty()),
          setting(EngineFeature.UNSIGNED_WEBHOOKS, SettingWord.EACH),
          item(
              EngineFeature.UNSIGNED_WEBHOOKS,
              "a list after 'id'",
              Configured.class,
              it -> it.find(SettingWord.ID).orElse(null) instanceof Expr.ListOf),
          item(
              EngineFeature.ALL_STEPS,
              "configuration",
              Workflow.class,
              workflow -> !workflow.configuration().isEmpty()),
          item(
              EngineFeature.EMPTY_TABLES,
              "an empty list of rows",
              Table.class,
              table -> table.rows().isEmpty() && !table.live()),
          kind(EngineFeature.FACTS_LOG, ItemKind.WINDOW),
          setting(EngineFeature.EVENT_TIME, SettingWord.TIME),
          item(
              EngineFeature.MORE_WINDOW_VALUES,
              "'stddev'",
              Configured.class,
              it -> it.settings().stream().anyMatch(one -> one.word() == SettingWord.STDDEV)),
          item(EngineFeature.FACTS_LOG, "'live'", Table.class, Table::live),
          item(EngineFeature.SEARCHED_TABLES, "'by'", Table.class, it -> it.by() != KeyMatch.EXACT),
          item(
              EngineFeature.MORE_EXPRESSIONS,
              "a key of several columns",
              Table.class,
              table -> table.keys().size() > 1),
          task(
              EngineFeature.TASK_SETTINGS,
              "the option 'sign' or 'ok'",
              (type, options) -> !TaskSettings.of(type, options).isEmpty()),
          task(EngineFeature.AGENT_COMMANDS, "'ok' at a command", TaskSettings::acceptsExitCodes),
          task(
              EngineFeature.AGENT_COMMANDS,
              "start_timeout: false",
              (_, options) -> SchedulingOptions.hasNoStartLimit(options)),
          step(EngineFeature.ALL_STEPS, "foreach", Step.Foreach.class::isInstance),
          step(EngineFeature.ALL_STEPS, "repeat", Step.Repeat.class::isInstance),
          step(EngineFeature.ALL_STEPS, "wait", Step.Wait.class::isInstance),
          step(EngineFeature.ALL_STEPS, "a child workflow", Step.Child.class::isInstance),
          step(
              EngineFeature.WHILE_BLOCKS,
              "while",
              step -> step instanceof Step.Wait wait && wait.block().isPresent()),
          item(
              EngineFeature.COMPUTED_TIMES, COMPUTED_TIME, Workflow.class, Construct::computesTime),
          item(EngineFeature.COMPUTED_TIMES, COMPUTED_TIME, Rule.class, Construct::computesTime),
          item(
              EngineFeature.COMPUTED_TIMES,
              COMPUTED_TIME,
              Schedule.class,
              it -> computesTime(it.options())),
          step(EngineFeature.CONDITIONS_AND_FAIL, "fail", Step.Fail.class::isInstance),
          item(
              EngineFeature.CUT_ROUNDS,
              "effect_stands",
              Workflow.class,
              it -> !WorkflowConstants.askedEffects(it).isEmpty()),
          step(EngineFeature.FINISH, "finish", Step.Finish.class::isInstance),
          item(
              EngineFeature.ROUND_REPLIES,
              "'reply' in a repeat",
              Workflow.class,
              Workflow::replies),
          step(
              EngineFeature.CARRIED_VALUES,
              "carry",
              step -> step instanceof Step.Repeat loop && !loop.values().isEmpty()),
          step(
              EngineFeature.DETACHED_ON_RUNNING,
              "'on_running' at a detached workflow",
              step -> step instanceof Step.Detached start && start.onRunning().isPresent()),
          item(
              EngineFeature.PARAMETER_FAULTS,
              "strict_values: \"all\"",
              Workflow.class,
              workflow -> workflow.taskDefaults().hasStrictParameters()),
          step(
              EngineFeature.DETACHED_STARTS,
              "the option 'detached'",
              Step.Detached.class::isInstance),
          step(
              EngineFeature.ROUNDS,
              "a repeat without 'every'",
              step ->
                  step instanceof Step.Repeat loop
                      && loop.every().isEmpty()
                      && loop.computedEvery().isEmpty()),
          step(
              EngineFeature.COLLECTION_FUNCTIONS,
              "'every: 0s'",
              step ->
                  step instanceof Step.Repeat loop
                      && loop.every().filter(java.time.Duration::isZero).isPresent()),
          step(
              EngineFeature.CONDITIONS_AND_FAIL,
              "'if' on a wait, a loop or a switch",
              step ->
                  step.condition().isPresent()
                      && !(step instanceof Step.Task || step instanceof Step.Child)),
          step(
              EngineFeature.APPROVALS,
              "the option 'roles' or 'payload'",
              step ->
                  step instanceof Step.Wait wait
                      && !(wait.answer().roles().isEmpty() && wait.answer().payload().isEmpty())),
          item(
              EngineFeature.WORKFLOW_CONSTANTS,
              "a constant",
              Workflow.class,
              workflow -> !WorkflowConstants.names(workflow).isEmpty()),
          item(
              EngineFeature.STRICT_INPUT,
              "the option 'strict_input'",
              Workflow.class,
              workflow -> workflow.taskDefaults().find(Options.STRICT_INPUT).isPresent()),
          item(
              EngineFeature.CONDITION_FAULTS,
              "the option 'strict_values'",
              Workflow.class,
              workflow -> workflow.taskDefaults().find(Options.STRICT_VALUES).isPresent()),
          setting(EngineFeature.RESULT_CONDITIONS, SettingWord.FAIL_IF),
          task(
              EngineFeature.RESULT_CONDITIONS,
              "the option 'fail_if'",
              (_, options) -> options.find(FailIf.OPTION).isPresent()),
          safeDefault(Options.AUTO_RETRY),
          safeDefault(Options.AUTO_UNDO),
          safeDefault(Options.STRICT_EFFECTS),
          task(
              EngineFeature.SAFE_DEFAULTS,
              "the option 'read_only'",
              (_, options) -> options.find(Options.READ_ONLY).isPresent()),
          task(
              EngineFeature.SAFE_DEFAULTS,
              "'strict_effects' at a task",
              (_, options) -> options.find(Options.STRICT_EFFECTS).isPresent()),
          item(
              EngineFeature.WORKFLOW_RETENTION,
              "the option 'retention'",
              Workflow.class,
              workflow -> workflow.taskDefaults().retention().isPresent()),
          item(
              EngineFeature.COMPUTED_SCHEDULING,
              COMPUTED_SCHEDULING,
              Workflow.class,
              SchedulingOptions::computesAny),
          item(
              EngineFeature.COMPUTED_SCHEDULING,
              COMPUTED_SCHEDULING,
              Rule.class,
              SchedulingOptions::computesAny),
          item(
              EngineFeature.COMPUTED_SCHEDULING,
              COMPUTED_SCHEDULING,
              Schedule.class,
              it -> SchedulingOptions.computesAny(ScheduledRule.of(it))),
          item(EngineFeature.LABELS, "labels", Workflow.class, it -> !it.labels().isEmpty()),
          item(EngineFeature.SHOWN_STATE, "state", Workflow.class, it -> !it.state().isEmpty()),
          item(
              EngineFeature.SHOWN_STATE,
              "allow.read",
              Workflow.class,
              it -> it.readers().isPresent()),
          item(EngineFeature.GUARDS, "allow", Workflow.class, it -> it.allow().restricts()),
          step(
              EngineFeature.GUARDS,
              "the option 'separate'",
              step -> step instanceof Step.Wait wait && wait.answer().separate()),
          step(
              EngineFeature.NAMED_WAITS,
              "approval",
              step -> step instanceof Step.Wait wait && wait.answer().approval().isPresent()),
          step(
              EngineFeature.KEEP_GOING,
              "the option 'keep_going'",
              step -> step instanceof Step.Foreach loop && loop.keepGoing().isPresent()),
          step(EngineFeature.OPTIONAL_STEPS, "the option 'optional'", Step::optional),
          action(EngineFeature.REPLIES, "reply", Effect.Reply.class),
          action(EngineFeature.REPLIES, "add", Effect.Add.class),
          action(EngineFeature.UNCOUNT, "uncount", Effect.Uncount.class),
          item(EngineFeature.WORKFLOW_KEYS, "key", Workflow.class, it -> it.key().isPresent()),
          step(
              EngineFeature.SIGNAL_CHOICE,
              "a wait with several signals or 'where'",
              step ->
                  step instanceof Step.Wait wait
                      && (wait.signals().size() > 1 || wait.answer().where().isPresent())),
          action(EngineFeature.LABELS, "cancel", Effect.Cancel.class),
          item(EngineFeature.LABELS, "the option 'labels'", Rule.class, Construct::signalsByLabels),
          action(
              EngineFeature.STARTING_SIGNALS, "'start' in a signal", Effect.StartingSignal.class),
          item(EngineFeature.RULE_SIGNALS, "signal", Rule.class, Construct::sendsSignal),
          item(
              EngineFeature.KEY_OPTIONS,
              "options of 'key'",
              Workflow.class,
              it -> !it.keyOptions().equals(Workflow.KeyOptions.NONE)),
          item(
              EngineFeature.OTHER_INPUT,
              "the option 'other_input'",
              Workflow.class,
              it -> it.otherInput().isPresent()),
          runOption(EngineFeature.BUSINESS_KEYS, StartOptions.KEY),
          runOption(EngineFeature.BUSINESS_KEYS, StartOptions.ON_RUNNING),
          runOption(EngineFeature.BUSINESS_KEYS, StartOptions.PARALLEL),
          runOption(EngineFeature.COMBINED_STARTS, StartOptions.BATCH),
          runOption(EngineFeature.COMBINED_STARTS, StartOptions.COOLDOWN),
          item(EngineFeature.COMBINED_STARTS, "\"postpone\"", Rule.class, Construct::postpones),
          runOption(EngineFeature.DELAYED_STARTS, StartOptions.DELAY),
          runOption(EngineFeature.DELAYED_STARTS, StartOptions.START_AT));

  /** Not in {@link #ALL}, because a user's own task type can have this parameter at each level. */
  static Construct multipart(Predicate<String> isBuiltIn) {
    return step(
        EngineFeature.HTTP_BODIES, "'multipart'", it -> HttpNeeds.sendsMultipart(it, isBuiltIn));
  }

  /** A kind of items. */
  private static Construct kind(EngineFeature feature, ItemKind kind) {
    return new Construct(feature, "is an item that", (key, _) -> key.kind() == kind);
  }

  /** A part of the items of one class. */
  private static <T> Construct item(
      EngineFeature feature, String name, Class<T> type, Predicate<T> uses) {
    return new Construct(
        feature,
        "uses " + name + ", which",
        (_, declaration) ->
            declaration instanceof OfItem(var item)
                && type.isInstance(item)
                && uses.test(type.cast(item)));
  }

  private static Construct safeDefault(String option) {
    Predicate<Workflow> uses = it -> it.taskDefaults().find(option).isPresent();
    return item(EngineFeature.SAFE_DEFAULTS, "the option '" + option + "'", Workflow.class, uses);
  }

  /** A setting of endpoints, connections or windows. */
  private static Construct setting(EngineFeature feature, SettingWord word) {
    return item(
        feature, "'" + word.word() + "'", Configured.class, it -> it.find(word).isPresent());
  }

  /** Some schemes of endpoints. */
  private static Construct scheme(
      EngineFeature feature, String name, Predicate<Endpoint.Scheme> schemes) {
    return item(
        feature,
        name,
        Configured.class,
        it ->
            it.find(SettingWord.VERIFY).orElse(null) instanceof Expr.Call call
                && Endpoint.Scheme.find(call.function()).filter(schemes).isPresent());
  }

  /** A kind or part of steps, at any depth of a workflow. */
  private static Construct step(EngineFeature feature, String name, Predicate<Step> uses) {
    return item(feature, name, Workflow.class, it -> it.allSteps().stream().anyMatch(uses));
  }

  /** A kind of action in a rule. */
  private static Construct action(
      EngineFeature feature, String name, Class<? extends Effect> type) {
    return item(feature, name, Rule.class, it -> it.effects().stream().anyMatch(type::isInstance));
  }

  private static boolean hasTokenParameters(Configured connection) {
    return connection.find(SettingWord.AUTH).orElse(null) instanceof Expr.Call auth
        && Connections.arguments(auth).orElse(List.of()).stream()
            .anyMatch(it -> it.key().equals(Connections.OAUTH2_PARAMETERS));
  }

  private static boolean computesTime(Workflow workflow) {
    return computesTime(workflow.taskDefaults())
        || workflow.allSteps().stream().anyMatch(Construct::computesTime);
  }

  private static boolean computesTime(Step step) {
    return switch (step) {
      case Step.Task task ->
          computesTime(task.options())
              || task.undo().filter(it -> computesTime(it.options())).isPresent();
      case Step.Wait wait -> !wait.limit().equals(Step.Limit.NONE);
      case Step.Repeat loop -> loop.computedEvery().isPresent();
      case Step.Switch _,
          Step.Foreach _,
          Step.Child _,
          Step.Detached _,
          Step.Fail _,
          Step.Finish _,
          Control _ ->
          false;
    };
  }

  private static boolean computesTime(Rule rule) {
    return rule.effects().stream()
        .anyMatch(
            it ->
                (it instanceof Effect.Run run && computesTime(run.options()))
                    || (it instanceof Effect.Signal signal && signal.computedKeep().isPresent()));
  }

  private static boolean computesTime(Options options) {
    return !ComputedTimes.of(options).isEmpty();
  }

  /** A part of tasks and undos, which their type and options show. */
  private static Construct task(
      EngineFeature feature, String name, BiPredicate<String, Options> uses) {
    return step(
        feature,
        name,
        step ->
            step instanceof Step.Task task
                && (uses.test(task.type(), task.options())
                    || task.undo().filter(it -> uses.test(it.type(), it.options())).isPresent()));
  }

  /** An option of {@code run} in a rule. */
  private static Construct runOption(EngineFeature feature, String option) {
    return item(
        feature, "the option '" + option + "'", Rule.class, rule -> hasRunOption(rule, option));
  }

  private static boolean postpones(Rule rule) {
    return rule.effects().stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.Run run
                    && run.options().find(StartOptions.ON_RUNNING).orElse(null)
                        instanceof Expr.Literal(Value.Text(String word), _)
                    && word.equals(StartOptions.POSTPONE));
  }

  private static boolean signalsByLabels(Rule rule) {
    return rule.effects().stream()
        .anyMatch(it -> it instanceof Effect.Signal signal && !signal.labels().isEmpty());
  }

  public static boolean sendsSignal(Rule rule) {
    return Effect.parts(rule.effects()).stream().anyMatch(Effect.Signal.class::isInstance);
  }

  /** Returns whether a rule starts a workflow with an option. */
  public static boolean hasRunOption(Rule rule, String option) {
    return rule.effects().stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.Run run
                    && run.options().more().stream().anyMatch(it -> it.key().equals(option)));
  }
}
