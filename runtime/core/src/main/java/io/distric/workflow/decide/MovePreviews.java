package io.distric.workflow.decide;

import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.Pause;
import io.distric.command.Retry;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.Families;
import io.distric.workflow.decide.repair.LeftEffects;
import io.distric.workflow.decide.repair.MoveComparison;
import io.distric.workflow.decide.repair.MoveObstacles;
import io.distric.workflow.decide.repair.Moves;
import io.distric.workflow.decide.repair.Retries;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.TrialState;
import io.distric.workflow.state.ending.EndVerdict;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.views.EffectLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the effects of the commands of operators. Each one is applied to a {@link TrialState} by
 * the processor of log entries, so that a dry run cannot differ from the operation. Used for one
 * query, on the apply thread.
 */
final class MovePreviews {

  /** Maximum number of log entries in which timers fire that are due at once. */
  private static final int ENTRIES_MAX = 20;

  private final EntryContext context;
  private final WorkflowLanguage language;
  private final EngineState state;
  private final long now;

  /** See {@code DryRuns.ofCancel}. */
  private final Function<InstanceState, @Nullable EndVerdict> verdicts;

  /** The definitions that the state does not have. */
  private final DefinitionTable sent;

  MovePreviews(
      EntryContext context,
      WorkflowLanguage language,
      EngineState state,
      long now,
      Function<InstanceState, @Nullable EndVerdict> verdicts) {
    this.verdicts = verdicts;
    this.context = context;
    this.language = language;
    this.state = state;
    this.now = Math.max(now, state.now);
    this.sent = state.definitions.emptyCopy();
  }

  /** Returns the effects of a move, a cancellation, a retry, a repair or a discard. */
  MovePreview of(Command command) {
    return switch (command) {
      case Command.MoveInstance move -> ofMove(move);
      case Command.RetryInstance retry -> ofRetry(retry);
      case Command.CancelInstance cancel -> ofCancel(cancel);
      case Command.DiscardDeadLetter discard -> ofDiscard(discard.instance());
      default -> throw new IllegalArgumentException("there is no dry run of " + command.getClass());
    };
  }

  private MovePreview ofMove(Command.MoveInstance move) {
    InstanceState open = state.instances.get(move.instance());
    InstanceState instance = open == null ? state.deadLetters.get(move.instance()) : open;
    Outcome refusal =
        instance == null ? Moves.notFound(move) : refusal(move, instance, open != null);
    if (instance == null || refusal != null) {
      return new MovePreview(Objects.requireNonNull(refusal), List.of());
    }
    List<InstanceState> family = Families.of(instance, state.instances);
    List<DefinitionTable.Use> uses = new ArrayList<>(definitions(move, instance.header));
    uses.addAll(definitions(family));
    return tryOut(move, family, uses);
  }

  private MovePreview ofRetry(Command.RetryInstance retry) {
    InstanceState failed = state.deadLetters.get(retry.instance());
    if (failed == null) {
      return new MovePreview(Retries.notFound(retry.instance()), List.of());
    }
    Outcome refusal = new Retries(state).keyInUse(context, failed);
    List<InstanceState> family = Families.of(failed, state.instances);
    if (refusal != null) {
      return new MovePreview(refusal, List.of());
    }
    MovePreview tried = tryOut(retry, family, definitions(family));
    if (tried.outcome() != Outcome.Done.DONE || !retry.way().equals(new Retry.UndoOnly(false))) {
      return tried;
    }
    return done(left(failed).ofUndo(), tried.effects());
  }

  private MovePreview ofDiscard(UUID id) {
    InstanceState failed = state.deadLetters.get(id);
    return failed == null
        ? new MovePreview(Retries.notFound(id), List.of())
        : done(withoutUndo(failed), List.of());
  }

  private List<MoveEffect> withoutUndo(InstanceState instance) {
    return instance.effects == null
        ? List.of(new MoveEffect(MoveEffect.Kind.ABANDON, "", "its effects have no record"))
        : left(instance).ofEndWithoutUndo();
  }

  private MovePreview ofCancel(Command.CancelInstance cancel) {
    InstanceState target = state.instances.get(cancel.instance());
    if (target == null) {
      return new MovePreview(
          new Outcome.Rejection(
              Outcome.Reason.NOT_FOUND,
              "there is no open instance with the id " + cancel.instance()),
          List.of());
    }
    InstanceState outermost = Lineage.of(target, state.instances::get).outermost();
    List<InstanceState> family = Families.of(outermost, state.instances);
    boolean endsAtOnce = cancel.now() && target.header.nesting == null;
    List<MoveEffect> end = List.of(MoveEffect.end(Status.CANCELLED));
    if (family.size() > Families.NESTED_MAX + 1) {
      return endsAtOnce
          ? done(withoutUndo(target), end)
          : done(List.of(new MoveEffect(MoveEffect.Kind.MORE, "", Families.TOO_MANY)), List.of());
    }
    EngineState trial = TrialState.of(state, language, family, definitions(family));
    Applied cancelled = apply(trial, cancel);
    if (cancelled.outcomes().getFirst() instanceof Outcome.Rejection refusal) {
      return new MovePreview(refusal, List.of());
    }
    if (endsAtOnce) {
      return done(withoutUndo(target), end);
    }
    EndVerdict verdict =
        target.header.nesting == null && target.phase == Phase.MAIN ? verdicts.apply(target) : null;
    if (verdict != null && trial.instances.get(cancel.instance()) != null) {
      return done(effects(verdict), List.of());
    }
    return new MovePreview(
        Outcome.Done.DONE,
        new TrialEnding(
                context.partition(), language, trial, cancel.instance(), outermost.header.id())
            .effects(cancelled, left(outermost)));
  }

  private static List<MoveEffect> effects(EndVerdict verdict) {
    List<MoveEffect> effects = new ArrayList<>();
    verdict
        .undos()
        .forEach(
            it -> effects.add(new MoveEffect(MoveEffect.Kind.COMPENSATE, it.step(), it.undo())));
    for (StandingEffects.Listed stays : verdict.stays()) {
      String why =
          stays.undo().isEmpty() ? "no undo" : "its undo '" + stays.undo() + "' will not run";
      effects.add(
          new MoveEffect(MoveEffect.Kind.REMAIN, stays.step(), why, 0, 0, "", stays.certain()));
    }
    verdict.troubles().forEach(it -> effects.add(MoveEffect.trouble(it)));
    effects.add(MoveEffect.end(verdict.troubles().isEmpty() ? Status.CANCELLED : Status.FAILED));
    return effects;
  }

  private LeftEffects left(InstanceState instance) {
    return new LeftEffects(
        instance.effects == null ? null : EffectLists.withOpen(instance, state.instances::get),
        instance.header.plan,
        context.definitions().childrenOf(instance.header.fields));
  }

  private static MovePreview done(List<MoveEffect> first, List<MoveEffect> last) {
    return new MovePreview(
        Outcome.Done.DONE, Stream.concat(first.stream(), last.stream()).toList());
  }

  private MovePreview tryOut(
      Command command, List<InstanceState> family, List<DefinitionTable.Use> definitions) {
    EngineState trial = TrialState.of(state, language, family, definitions);
    EntryProcessor processor = processor(trial, command);
    Applied moved = processor.run();
    Outcome outcome = moved.outcomes().getFirst();
    if (outcome != Outcome.Done.DONE) {
      return new MovePreview(outcome, List.of());
    }
    MoveComparison effects = new MoveComparison(family, state.definitions::get, language, now);
    effects.addAll(processor.consequences());
    effects.afterMove(trial, moved.finished());
    settle(trial, effects);
    if (trial.pauses.isInUse()) {
      resume(trial, effects);
      settle(trial, effects);
    }
    return new MovePreview(outcome, effects.atRest(trial, !isDue(trial)));
  }

  private void settle(EngineState trial, MoveComparison effects) {
    for (int i = 0; i < ENTRIES_MAX && isDue(trial); i++) {
      effects.ended(apply(trial, new Command.Advance()).finished());
    }
  }

  /** A pause only delays the effects of a move, so it must not hide them. */
  private void resume(EngineState trial, MoveComparison effects) {
    TrialState.endNamedPauses(trial);
    for (Pause pause : List.copyOf(trial.pauses.ofInstances().values())) {
      effects.ended(apply(trial, new Command.ResumeWork(pause.target())).finished());
    }
  }

  /** Returns a rejection that depends on more than the instance and its nested ones, or null. */
  private @Nullable Outcome refusal(
      Command.MoveInstance move, InstanceState instance, boolean open) {

    if (instance.header.nesting != null) {
      return Moves.refused(instance, move, MoveObstacles.belongsTo(instance.header.nesting));
    }
    return move.options().retry() && !open ? new Retries(state).keyInUse(context, instance) : null;
  }

  private List<DefinitionTable.Use> definitions(Command.MoveInstance move, InstanceHeader header) {
    List<DefinitionTable.@Nullable Use> uses = new ArrayList<>();
    for (Entry.Definition definition : move.definitions()) {
      DefinitionTable.Use known =
          state.definitions.get(definition.workflow(), definition.version());
      if (known == null) {
        sent.add(definition, 0);
      }
      uses.add(known == null ? sent.get(definition.workflow(), definition.version()) : known);
    }
    uses.add(state.definitions.get(header.plan.workflow, move.version()));
    return uses.stream().flatMap(Stream::ofNullable).toList();
  }

  private List<DefinitionTable.Use> definitions(List<InstanceState> family) {
    List<DefinitionTable.@Nullable Use> uses = new ArrayList<>();
    for (InstanceState each : family) {
      uses.add(state.definitions.get(each.header.plan.workflow, each.header.plan.version));
    }
    ChildWorkflows.of(family.getFirst().header.fields)
        .versions()
        .forEach((child, version) -> uses.add(state.definitions.get(child, version)));
    return uses.stream().flatMap(Stream::ofNullable).toList();
  }

  private Applied apply(EngineState trial, Command command) {
    return processor(trial, command).run();
  }

  private EntryProcessor processor(EngineState trial, Command command) {
    Entry entry = new Entry(now, trial.index, List.of(), List.of(), List.of(command));
    return new EntryProcessor(context.partition(), language, trial, trial.index + 1, entry);
  }

  private boolean isDue(EngineState trial) {
    return trial.pauses.isSpreading() || trial.timers.next() <= now;
  }
}
