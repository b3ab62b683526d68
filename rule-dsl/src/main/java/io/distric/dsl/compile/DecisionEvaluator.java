package io.distric.dsl.compile;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.DecisionStep;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Computes the task {@code decision.evaluate} for one version of a catalog, on nodes and in tests.
 * A decision is compiled when the first task needs it. Any thread.
 */
public final class DecisionEvaluator {
  /** The check of the catalog has already refused the dialects that are not allowed. */
  private static final MatcherCompiler COMPILER =
      new MatcherCompiler(DecoderLimits.STANDARD, new Dialects(true));

  private final Model model;
  private final long version;
  private final Map<Key, Compiled> compiled = new ConcurrentHashMap<>();

  /** How a task ends. */
  public sealed interface Outcome {}

  /** The result of the task, as a JSON object in UTF-8. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Decided(byte[] result) implements Outcome {}

  /** The task cannot use its parameters. */
  public record Refused(String reason) implements Outcome {}

  private record Key(String decision, boolean checked) {}

  private sealed interface Compiled {}

  private record Unusable(String reason) implements Compiled {}

  private record Ready(Matcher matcher, boolean isDmn) implements Compiled {}

  /** Takes a checked model. */
  public DecisionEvaluator(Model model, long version) {
    this.model = model;
    this.version = version;
  }

  /**
   * Evaluates the decision that the parameters of a task name.
   *
   * @param now the value of {@code now()}, in milliseconds since the epoch
   */
  public Outcome evaluate(Value parameters, long now) {
    if (!(Paths.field(parameters, "decision") instanceof Value.Text(String name))) {
      return new Refused("decision must be the name of a decision");
    }
    if (!(Paths.field(parameters, "inputs") instanceof Value.Fields inputs)) {
      return new Refused("inputs must be a map");
    }
    if (model.decisions().stream().noneMatch(it -> it.name().equals(name))) {
      return new Refused("version " + version + " of the catalog has no decision '" + name + "'");
    }
    boolean checked = Paths.field(parameters, DecisionStep.CHECKED).equals(Value.Bool.TRUE);
    return switch (compiled.computeIfAbsent(new Key(name, checked), this::compile)) {
      case Unusable(var reason) -> new Refused(reason);
      case Ready ready -> decide(name, ready, Json.write(inputs), now);
    };
  }

  private Compiled compile(Key key) {
    String name = key.decision();
    MatcherCompiler compiler = key.checked() ? COMPILER : COMPILER.beforeUpgrade();
    boolean isDmn = model.decisions().stream().anyMatch(it -> isDmn(it, name));
    List<Decision> decisions =
        model.decisions().stream()
            .map(it -> isDmn(it, name) ? it.withDmn(it.dmn().orElseThrow().showingFaults()) : it)
            .toList();
    DecisionStep step = new DecisionStep(model.withDecisions(decisions), name);
    return step.obstacle()
        .<Compiled>map(
            why -> new Unusable("decision '" + name + "' " + why + ", so only rules can use it"))
        .orElseGet(() -> new Ready(compiler.compile(step.model(), version), isDmn));
  }

  private static boolean isDmn(Decision decision, String name) {
    return decision.name().equals(name) && decision.dmn().isPresent();
  }

  private Outcome decide(String name, Ready ready, byte[] inputs, long now) {
    Matcher matcher = ready.matcher();
    MessageView view = matcher.newView();
    Matches matches = matcher.newMatches();
    byte[] reply;
    try {
      view.readData(inputs, 0, inputs.length, now, null);
      matcher.match(view, matches);
      if (view.isRefused()) {
        String why = view.violations().getFirst().sentence();
        return new Refused("decision '" + name + "' cannot use its inputs: " + why);
      }
      reply = Objects.requireNonNull(matches.reply());
    } catch (MalformedMessage | ValueTooLargeException e) {
      return new Refused("decision '" + name + "' cannot use its inputs: " + e.getMessage());
    }
    Value value = Paths.field(Json.trusted(reply), DecisionStep.VALUE);
    if (ready.isDmn()) {
      Optional<String> fault = DmnSource.fault(value);
      if (fault.isPresent()) {
        return new Refused("decision '" + name + "' has failed: " + fault.get());
      }
      value = Paths.field(value, DmnSource.VALUE);
    }
    LinkedHashMap<String, Value> result = new LinkedHashMap<>();
    if (!(value instanceof Value.Missing || (ready.isDmn() && value instanceof Value.Null))) {
      result.put(DecisionStep.VALUE, value);
    }
    result.put("catalog_version", Value.Num.of(version));
    return new Decided(Json.write(new Value.Fields(result)));
  }
}
