package io.distric.verticle.authoring;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.ShownState;
import io.distric.api.StandingEffects;
import io.distric.api.ends.EndReason;
import io.distric.api.ends.Trouble;
import io.distric.command.Command;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Test;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.testing.WorkflowTrials;
import io.distric.dsl.testing.WorkflowTrials.Recorded;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.Trial;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Confined to one thread. Records how an instance in a test and its children end. */
final class TrialResults {

  private final int message;
  private final Life outermost;

  /** The instances in the order of their creation. The first one is {@link #outermost}. */
  private final Map<UUID, Life> lives = new LinkedHashMap<>();

  private final Map<UUID, InstanceRecord.Parent> parents = new LinkedHashMap<>();

  /** For each general error code, such as {@code http_5xx}: the exact code of its last failure. */
  private final Map<String, String> exactCodes = new TreeMap<>();

  private boolean refused;
  private boolean retried;

  private static final class Life {
    final String workflow;
    final long from;
    long until = Long.MAX_VALUE;
    final NavigableMap<Long, Value> states = new TreeMap<>();
    @Nullable Trial end;
    Optional<String> key = Optional.empty();
    Recorded recorded = Recorded.UNKNOWN;

    Life(String workflow, long from) {
      this.workflow = workflow;
      this.from = from;
    }

    Trial trial() {
      return end == null ? new Trial.Open() : end;
    }
  }

  /**
   * Begins the record.
   *
   * @param message position of the message that starts the instance
   */
  TrialResults(int message, String workflow, long now) {
    this.message = message;
    this.outermost = new Life(workflow, now);
  }

  boolean isOpen() {
    // A detached workflow outlives the instance that has started it.
    return outermost.end == null || lives.values().stream().anyMatch(it -> it.end == null);
  }

  /** Returns the oldest open instance of a workflow. */
  Optional<UUID> open(String workflow) {
    return lives.entrySet().stream()
        .filter(it -> it.getValue().end == null && it.getValue().workflow.equals(workflow))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the oldest instance of a workflow with a status, and with a key that passes a test. */
  Optional<UUID> find(String workflow, Set<Test.Ending> statuses, Predicate<Optional<String>> key) {
    return lives.entrySet().stream()
        .filter(it -> it.getValue().workflow.equals(workflow) && key.test(it.getValue().key))
        .filter(
            it ->
                statuses.contains(
                    it.getValue().end instanceof Trial.Ended ended
                        ? ended.ending()
                        : Test.Ending.OPEN))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Lets instances that have ended go on. */
  void expectRetry() {
    retried = true;
  }

  /** Gives up the instances that have not ended. */
  void refuse(String why, long now) {
    refused |= isOpen();
    List<Life> all = new ArrayList<>(lives.values());
    all.add(outermost);
    for (Life life : all) {
      if (life.end == null) {
        life.end = new Trial.Refused(why);
        life.until = now;
      }
    }
  }

  /** Notes the exact code of a failure, and returns the report. */
  Command noted(Command report) {
    if (report instanceof Command.FailTask failure && !failure.code().equals(FailIf.BAD_RESULT)) {
      exactCodes.put(failure.code(), failure.exactCode());
    }
    return report;
  }

  void follow(Event.InstanceChanged event) {
    // After a refusal, the tasks get no answers, so that later events mean nothing.
    if (refused) {
      return;
    }
    Life next = lives.isEmpty() ? outermost : new Life(event.workflow(), event.time());
    Life life = lives.computeIfAbsent(event.instance(), _ -> next);
    life.key =
        life.key.or(
            () -> Optional.ofNullable(event.fields().text(TaggedFields.Field.BUSINESS_KEY)));
    if (retried && !event.status().terminal()) {
      life.end = null;
      life.until = Long.MAX_VALUE;
    }
    Test.Ending.of(event.status().word())
        .ifPresent(
            ending -> {
              life.end = ended(ending, event);
              life.until = event.time();
            });
  }

  /** Notes the state of each instance that was open at a time. */
  void noteStates(Function<UUID, Optional<ShownState>> states, long now) {
    lives.forEach(
        (id, life) -> {
          if (life.until >= now) {
            states.apply(id).ifPresent(state -> life.states.put(now, value(state)));
          }
        });
  }

  /** Notes the effects and the parent in the record of the instance or a child. */
  void noteEffects(InstanceRecord record) {
    Optional.ofNullable(record.parent()).ifPresent(it -> parents.put(record.id(), it));
    Life life = lives.get(record.id());
    StandingEffects effects = StandingEffects.of(record);
    if (life != null && effects != null) {
      Map<Boolean, Set<String>> keys =
          effects.listed().stream()
              .collect(
                  Collectors.partitioningBy(
                      it -> it.certain() && it.undoError().isEmpty(),
                      Collectors.mapping(StandingEffects.Listed::key, Collectors.toSet())));
      life.recorded =
          new Recorded(
              Objects.requireNonNull(keys.get(true)),
              Objects.requireNonNull(keys.get(false)),
              effects.more() == 0
                  && effects.listed().stream().noneMatch(StandingEffects.Listed::isCounted),
              Trouble.of(record.fields()).stream()
                  .map(it -> new WorkflowTrials.Trouble(it.kind().word(), it.step(), it.text()))
                  .toList());
    }
  }

  /** Does the same for those that the engine still has: the open ones, and dead letters. */
  void noteEffects(Function<UUID, Optional<InstanceRecord>> find) {
    lives.keySet().forEach(id -> find.apply(id).ifPresent(this::noteEffects));
  }

  private static Value value(ShownState state) {
    byte[] json = state.json();
    return json == null ? new Value.Text(String.valueOf(state.error())) : Json.trusted(json);
  }

  private Trial ended(Test.Ending ending, Event.InstanceChanged event) {
    byte[] output = event.output();
    return new Trial.Ended(
        ending,
        output == null ? Value.Missing.MISSING : Json.trusted(output),
        Optional.ofNullable(event.error())
            .map(
                error ->
                    new Trial.Cause(
                        error.code(),
                        exactCodes.getOrDefault(error.code(), error.code()),
                        error.message())),
        Optional.ofNullable(EndReason.of(event.fields()))
            .map(it -> new WorkflowTrials.Reason(it.kind().word(), it.name())));
  }

  /** Returns the outermost instance, and then its children. */
  List<Run> runs(TrialSteps steps, List<WorkflowTrials.Request> requests) {
    List<Run> runs = new ArrayList<>();
    runs.add(
        new Run(
            message,
            outermost.workflow,
            outermost.key,
            false,
            outermost.from,
            outermost.until,
            outermost.trial(),
            steps.all(parents),
            requests,
            outermost.states,
            outermost.recorded));
    for (Map.Entry<UUID, Life> child : lives.entrySet().stream().skip(1).toList()) {
      Life life = child.getValue();
      runs.add(
          new Run(
              message,
              life.workflow,
              life.key,
              true,
              life.from,
              life.until,
              life.trial(),
              steps.ofChild(child.getKey(), life.workflow, parents),
              List.of(),
              life.states,
              life.recorded));
    }
    return runs;
  }
}
