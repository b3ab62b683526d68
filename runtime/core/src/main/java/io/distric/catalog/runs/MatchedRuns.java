package io.distric.catalog.runs;

import io.distric.catalog.ActiveCatalog;
import io.distric.command.BatchInput;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.KeyText;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.match.Matches;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the commands that start workflows, from the rules that have matched a message. */
public final class MatchedRuns {

  private MatchedRuns() {}

  /**
   * Converts the runs of a message.
   *
   * @param catalog the catalog whose rules have matched
   * @param now time of the message in milliseconds since the epoch
   * @throws InvalidStartException if the message gives an option an invalid time or duration
   */
  public static List<Command.Run> of(Matches matches, ActiveCatalog catalog, long now)
      throws InvalidStartException {
    MatchedSignals.check(matches.signals());
    List<Command.Run> runs = new ArrayList<>(matches.runs());
    for (int i = 0; i < matches.runs(); i++) {
      runs.add(of(matches.run(i), catalog, now));
    }
    return runs;
  }

  /** Returns the runs of a message, and after them those of its signals with {@code start}. */
  public static List<Command.Run> possible(Matches matches, ActiveCatalog catalog, long now)
      throws InvalidStartException {
    List<Command.Run> runs = of(matches, catalog, now);
    int signals = matches.signals().size();
    for (int i = 0; i < signals; i++) {
      Optional<Matches.Run> start = matches.startOfSignal(i);
      if (start.isPresent()) {
        runs.add(of(start.get(), catalog, now));
      }
    }
    return runs;
  }

  private static Command.Run of(Matches.Run run, ActiveCatalog catalog, long now)
      throws InvalidStartException {
    Entry.Definition definition = catalog.workflows().get(run.workflow());
    long version = definition == null ? Command.Run.NO_VERSION : definition.version();
    return of(run, version, catalog.children().get(run.workflow()), now).marked(catalog.upgraded());
  }

  /** Converts one start, for a version of its workflow. */
  public static Command.Run of(
      Matches.Run run, long version, @Nullable ChildWorkflows children, long now)
      throws InvalidStartException {
    TaggedFields fields =
        TaggedFields.NONE
            .with(Field.AFFINITY, affinity(run.options()))
            .with(Field.CHILD_WORKFLOWS, children == null ? null : children.toText());
    // Options whose values can depend on the message become fields. The others are usually equal
    // for all messages, and then stored only once.
    return new Command.Run(
        run.ruleId(),
        run.workflow(),
        version,
        run.options().find(StartOptions.BATCH).isPresent()
            ? BatchInput.of(run.input())
            : run.input(),
        withTimes(StartOptions.without(run.options()).withAffinity(Optional.empty())),
        StartFields.add(fields, run.options(), now));
  }

  /** Turns the values of computed durations into literals. One without a value is not set. */
  private static Options withTimes(Options options) throws InvalidStartException {
    if (options.more().isEmpty()) {
      return options;
    }
    // This only refuses an invalid value. The engine reads the option itself.
    var _ =
        StartFields.millis(
            Options.START_TIMEOUT, StartFields.value(options, Options.START_TIMEOUT));
    Options all = ComputedTimes.without(options);
    for (String name : ComputedTimes.NAMES) {
      Long millis = StartFields.millis(ComputedTimes.word(name), StartFields.value(options, name));
      all = millis == null ? all : ComputedTimes.with(all, name, Duration.ofMillis(millis));
    }
    return all;
  }

  /** Returns the affinity. The matcher has replaced its expression by the value. */
  private static @Nullable String affinity(Options options) {
    return options.affinity().orElse(null) instanceof Expr.Literal(Value value, var _)
        ? KeyText.of(value)
        : null;
  }
}
