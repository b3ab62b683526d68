package io.distric.workflow.decide.effects;

import io.distric.cause.Cause;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.SignalEffects;
import io.distric.workflow.state.effects.SignalEffects.Group;
import io.distric.workflow.state.effects.SignalTraces;
import io.distric.workflow.state.effects.SignalTraces.Trace;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.views.EffectLists;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a repeated signal from the restart of its instance if the restart would repeat a standing
 * effect under another idempotency key. The record of effects has the signals that waits have
 * taken. At the end of the instance, they become {@link SignalEffects}, which the restart gets.
 */
public final class WithheldSignals {

  /** The value of a partition with the number of the first instance that has traced all moves. */
  private static final String TRACED_FROM = "traces/first-instance";

  private WithheldSignals() {}

  /** Returns the value to store when the engine begins to trace signals and moves. */
  public static Command.SetValue tracedFrom(long sequence) {
    return new Command.SetValue(
        TRACED_FROM, ByteBuffer.allocate(Long.BYTES).putLong(sequence).array(), null);
  }

  private static boolean beganUntraced(InstanceDraft outermost) {
    byte[] first = outermost.context().values().get(TRACED_FROM);
    return first != null && outermost.header().sequence < ByteBuffer.wrap(first).getLong();
  }

  private static boolean applies(InstanceDraft instance) {
    return instance.effects() != null && instance.has(EngineFeature.WITHHELD_SIGNALS);
  }

  /** Notes that a wait has taken a signal. */
  public static void taken(InstanceDraft instance, int ordinal, Signal signal) {
    note(instance, instance.node(ordinal).id(), signal);
  }

  /** Notes the signals that an instance has not used at its end. */
  public static void noteUnused(InstanceDraft instance) {
    instance.signals().forEach(signal -> note(instance, "", signal));
  }

  private static void note(InstanceDraft instance, String step, Signal signal) {
    if (applies(instance) && signal.id() != Signal.NO_ID) {
      add(instance, new Trace(step, signal.name(), signal.id()));
    }
  }

  private static void add(InstanceDraft instance, Trace trace) {
    instance.keep(instance.record().with(instance.record().signals().with(trace)));
  }

  /** Adds the effects of a round to the signals of earlier rounds that have no details. */
  static void noteRound(InstanceDraft outer, EndedRun run) {
    SignalTraces traces = outer.record().signals();
    if (traces.isEmpty()
        || run.place().kind() != RunPlace.Kind.ROUND
        || run.counts().standing() == 0
        || run.record().isReopened()) {
      return;
    }
    List<String> standing = SignalCauses.standingIn(run);
    SignalTraces next = new SignalTraces(List.of(), traces.rekeyed());
    for (Trace trace : traces.all()) {
      next = next.with(SignalCauses.withLaterRounds(trace, outer.plan(), standing));
    }
    outer.keep(outer.record().with(next));
  }

  /** Keeps the signals of a run whose details the outer record drops. */
  static void keep(InstanceDraft outer, EndedRun run) {
    if (applies(outer) && (!run.record().signals().isEmpty() || run.record().ended().runs() > 0)) {
      // A run that has opened again for its undos can be older than others.
      List<String> later =
          run.record().isReopened()
              ? SignalCauses.tasksIn(run.place().in(outer.plan()), outer.scope())
              : List.of();
      new SignalCauses(outer.scope())
          .ofRun(run, outer.plan())
          .forEach(it -> add(outer, SignalCauses.withLaterRounds(it, outer.plan(), later)));
    }
  }

  /** Notes the tasks to which a move of an outermost instance gives other keys. */
  static EffectRecord moved(Decision decision, MovedRecords.Pair pair, EffectRecord record) {
    if (!decision.has(EngineFeature.WITHHELD_SIGNALS) || record.place() != null) {
      return record;
    }
    KeyRecipes before = KeyRecipes.of(pair.old());
    KeyRecipes after = KeyRecipes.of(pair.moved());
    SortedSet<String> rekeyed =
        SignalCauses.standing(EffectLists.withOpen(pair.old().toState(), decision.instances::get));
    SignalEffects.of(pair.old().header().fields)
        .groups()
        .forEach(group -> group.tasks().forEach(it -> rekeyed.add(it.path())));
    rekeyed.removeIf(it -> before.ofTask(it) == after.ofTask(it));
    rekeyed.addAll(record.signals().rekeyed());
    return record.with(new SignalTraces(record.signals().all(), List.copyOf(rekeyed)));
  }

  /** Adds the effects of its signals to the last record of an instance that can be restarted. */
  public static void noteEnd(InstanceDraft outermost) {
    SignalEffects earlier = SignalEffects.of(outermost.header().fields);
    if (!applies(outermost)
        || (outermost.record().counts().standing() == 0 && earlier.groups().isEmpty())) {
      return;
    }
    noteUnused(outermost);
    EffectRecord record = outermost.record();
    SignalCauses causes = new SignalCauses(outermost.scope());
    Function<String, SignalEffects.Task> task = tasks(outermost);
    List<Group> groups = new ArrayList<>();
    for (Trace trace : causes.of(record, outermost.plan())) {
      groups.add(new Group(trace.name(), trace.tasks().stream().map(task).toList(), trace.ids()));
    }
    // A move of which there is no record can have changed the keys of signals without a trace.
    Function<String, SignalEffects.Task> untraced =
        beganUntraced(outermost)
            ? it -> new SignalEffects.Task(SignalCause.of(it).path(), SignalEffects.NEW_KEY)
            : task;
    causes
        .byName(outermost.plan(), SignalCauses.standing(record))
        .forEach(
            (name, paths) ->
                groups.add(new Group(name, paths.stream().map(untraced).toList(), new long[0])));
    SignalEffects all = new SignalEffects(groups).plus(earlier, withheld(outermost));
    outermost.amendEnd(ended -> ended.with(all.addTo(ended.fields())));
    boolean isFull =
        new SignalEffects(groups).signals() + earlier.signals() >= SignalTraces.SIGNALS_MAX;
    if (outermost.has(EngineFeature.EXACT_ENDS) && (isFull || beganUntraced(outermost))) {
      outermost.amendEnd(
          ended -> ended.with(ended.fields().with(TaggedFields.Field.UNTRACED_SIGNALS, "")));
    }
  }

  /** Tells the earlier effects whose signals an instance cannot have got at any time. */
  private static Predicate<SignalEffects.Task> withheld(InstanceDraft outermost) {
    if (outermost.header().fields.text(TaggedFields.Field.RESEND_SIGNALS) != null) {
      return _ -> false;
    }
    KeyRecipes recipes = KeyRecipes.of(outermost);
    List<String> rekeyed = outermost.record().signals().rekeyed();
    return it ->
        it.recipe() == SignalEffects.NEW_KEY
            || (!rekeyed.contains(it.path()) && recipes.differsFrom(it));
  }

  /** A task sends its default key if its own key has no value. */
  private static Function<String, SignalEffects.Task> tasks(InstanceDraft outermost) {
    Set<String> withOtherKeys =
        SignalCauses.standing(
            outermost.record(),
            it -> hasDefaultKey(outermost, it),
            it -> it.keys().size() > 0 || it.lacksKeys());
    withOtherKeys.addAll(outermost.record().signals().rekeyed());
    KeyRecipes recipes = KeyRecipes.of(outermost);
    return text -> {
      SignalCause cause = SignalCause.of(text);
      boolean differs = withOtherKeys.contains(cause.path());
      return new SignalEffects.Task(
          cause.path(), differs ? SignalEffects.NEW_KEY : recipes.ofCause(cause));
    };
  }

  private static boolean hasDefaultKey(InstanceDraft outermost, Effect effect) {
    String key = effect.request().key();
    PlanNode node = outermost.plan().named(effect.step());
    // An effect whose result an operator has supplied can have no key.
    return key.isEmpty()
        || key.startsWith(EarlierRuns.key(outermost.header()) + ":")
        || (node != null && key.startsWith(outermost.header().taskId(node.ordinal()).toString()));
  }

  /** Returns why a receiver in a restart must not get a repeated signal, or null. */
  public static Outcome.@Nullable Rejection refusal(
      Decision decision, InstanceState receiver, String name, long id) {
    InstanceState restart = Lineage.of(receiver, decision.instances::get).outermost();
    TaggedFields fields = restart.header.fields;
    if (!decision.has(EngineFeature.WITHHELD_SIGNALS)
        || fields.text(TaggedFields.Field.RESEND_SIGNALS) != null) {
      return null;
    }
    return SignalEffects.of(fields).after(name, id).stream()
        .filter(KeyRecipes.of(decision.view(restart))::differsFrom)
        .findFirst()
        .map(
            it ->
                "check_effects: the signal '"
                    + name
                    + "' was sent before a restart, and instance "
                    + restart.header.id()
                    + risk(decision, it))
        .map(why -> new Outcome.Rejection(Outcome.Reason.NOT_POSSIBLE, why, Cause.WITHHELD_SIGNAL))
        .orElse(null);
  }

  private static String risk(Decision decision, SignalEffects.Task task) {
    if (!decision.has(EngineFeature.NAMED_REPEATS)) {
      return " would repeat its effects under other idempotency keys; check them before you send it"
          + " with a new key or id";
    }
    String effect =
        task.path().isEmpty()
            ? "effects that an older release has not traced"
            : "task '" + task.path() + "', possibly under another idempotency key";
    return " can repeat "
        + effect
        + "; check this, then use a new key or id, or restart with --resend-signals";
  }
}
