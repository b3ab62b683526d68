package io.distric.verticle.authoring;

import io.distric.api.Event;
import io.distric.catalog.runs.InvalidStartException;
import io.distric.catalog.runs.MatchedRuns;
import io.distric.catalog.runs.MatchedSignals;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.match.Matches;
import io.distric.dsl.testing.WorkflowTrials.Arrival;
import io.distric.dsl.testing.WorkflowTrials.Start;
import io.distric.workflow.PartitionEngine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prepares the starts of a test, also those that signals carry. Confined to one thread. */
final class TrialStarts {

  static final long VERSION = 1;

  /** The definitions are empty, because the engine gets the workflows from the catalog. */
  private static final byte[] NOTHING = "{}".getBytes(StandardCharsets.UTF_8);

  private final TrialRun.Context context;

  /** The starts of signals, by the ids of their commands. */
  private final Map<String, Carried> carried = new HashMap<>();

  private record Carried(Arrival message, Start start, int depth) {}

  /** The actions of one command. Only one has a start, so that an event belongs to one run. */
  record Actions(List<RuleSignal> signals, @Nullable Start start) {}

  TrialStarts(TrialRun.Context context) {
    this.context = context;
  }

  Command.Run run(Start start, long now) throws InvalidStartException {
    var workflows = context.catalog().workflows();
    Map<String, Long> children = new TreeMap<>();
    Stream.ofNullable(workflows.get(start.workflow()))
        .flatMap(
            it ->
                WorkflowCalls.started(it, name -> Optional.ofNullable(workflows.get(name)))
                    .stream())
        .forEach(name -> children.put(name, VERSION));
    Matches.Run matched =
        new Matches.Run(start.rule(), start.workflow(), start.input(), start.options());
    return MatchedRuns.of(matched, VERSION, ChildWorkflows.of(children), now).marked(true);
  }

  /** Returns the definitions that an engine lacks for some runs. */
  static List<Entry.Definition> definitions(List<Command.Run> runs, PartitionEngine engine) {
    return runs.stream()
        .flatMap(
            run ->
                Stream.concat(
                    Stream.of(run.workflow()),
                    ChildWorkflows.of(run.fields()).versions().keySet().stream()))
        .distinct()
        .filter(name -> !engine.hasDefinition(name, VERSION))
        .map(name -> new Entry.Definition(name, VERSION, NOTHING))
        .toList();
  }

  /** Divides the signals of the rules among commands. Returns at least one, which can be empty. */
  List<Actions> actions(Arrival message) throws InvalidStartException {
    MatchedSignals.check(message.signals());
    List<Actions> all = new ArrayList<>();
    List<RuleSignal> signals = new ArrayList<>();
    Start last = null;
    for (int i = 0; i < message.signals().size(); i++) {
      RuleSignal signal = MatchedSignals.of(message.signals().get(i));
      Start start = message.signalStarts().get(i);
      if (start != null && last != null) {
        all.add(new Actions(signals, last));
        signals = new ArrayList<>();
      }
      if (start != null) {
        signals.add(signal.starting(run(start, message.now())));
        last = start;
      } else if (!signal.ruleId().isEmpty()) {
        signals.add(signal);
      }
    }
    all.add(new Actions(signals, last));
    return all;
  }

  /** Notes the id of the command that has some actions. */
  void sent(String id, Arrival message, Actions actions, int depth) {
    if (actions.start != null) {
      carried.put(id, new Carried(message, actions.start, depth));
    }
  }

  /** Returns the run for the first event of an instance, if a signal has started that. */
  Optional<TrialRun> startedBySignal(Event.InstanceChanged first) {
    return Optional.ofNullable(carried.get(first.messageId()))
        .filter(it -> it.start.workflow().equals(first.workflow()))
        .map(it -> new TrialRun(context, it.message.at(first.time()), it.start, it.depth));
  }
}
