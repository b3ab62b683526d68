package io.distric.dsl.expand;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Aggregate;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowPeriod;
import io.distric.dsl.window.WindowShape;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The meaning of a window's declaration.
 *
 * @param on schema of the messages that the window counts; empty for all messages
 * @param keys the fields of the key; empty if all messages count together
 * @param period empty if the declaration has no valid one, which the checker reports
 * @param time the own time of a message; empty if messages count at their receipt
 * @param late how long before the receipt this time can be; empty if the declaration has an invalid
 *     value, which the checker reports
 * @param inputs the named values, in an order that does not depend on their names
 */
public record WindowDefinition(
    String name,
    Optional<String> on,
    List<Expr> keys,
    Optional<Expr> where,
    Optional<WindowPeriod> period,
    Optional<Expr> time,
    Optional<Duration> late,
    List<Input> inputs,
    Span span) {

  /** The shortest sliding window. */
  public static final Duration LENGTH_MIN = Duration.ofSeconds(1);

  /** The longest sliding window. */
  public static final Duration LENGTH_MAX = Duration.ofDays(3660);

  private static final Set<Aggregate> OF_NUMBERS =
      Set.of(Aggregate.SUM, Aggregate.AVG, Aggregate.MIN, Aggregate.MAX, Aggregate.STDDEV);

  private static final Duration LATE_DEFAULT = Duration.ofHours(1);

  /** A named value of a window, such as {@code sum spent: amount}. */
  public record Input(String label, Aggregate aggregate, Expr value) {
    private String text() {
      return aggregate.name().toLowerCase(Locale.ROOT) + " " + ExpressionPrinter.print(value);
    }
  }

  public WindowDefinition {
    keys = List.copyOf(keys);
    inputs = inputs.stream().sorted(Comparator.comparing(Input::text)).toList();
  }

  /** Returns the windows of a model, with their macros expanded. The macros must have no errors. */
  public static List<WindowDefinition> all(Model model) {
    Model names =
        Model.EMPTY
            .withMacros(model.macros())
            .withTables(model.tables())
            .withConstants(model.constants());
    List<WindowDefinition> written = model.windows().stream().map(it -> of(it, model)).toList();
    List<Rule> rules = written.stream().map(WindowDefinition::asRule).toList();
    List<Rule> expanded = rules.isEmpty() ? rules : Expansion.of(names.withRules(rules)).rules();
    List<WindowDefinition> all = new ArrayList<>();
    for (int i = 0; i < written.size(); i++) {
      all.add(written.get(i).withExpressionsOf(expanded.get(i)));
    }
    return all;
  }

  /** Returns a window of a model as its author wrote it. The model tells which values are times. */
  public static WindowDefinition of(Configured window, Model model) {
    WindowDefinition plain = of(window);
    List<Input> typed = plain.inputs.stream().map(new TimeInputs(model, plain.on)::typed).toList();
    return plain.with(plain.keys, plain.where, plain.time, typed);
  }

  /** Returns a window as its author wrote it, and takes {@code min} and {@code max} as numbers. */
  public static WindowDefinition of(Configured window) {
    List<Input> inputs = new ArrayList<>();
    for (Configured.Setting setting : window.settings()) {
      Aggregate.named(setting.word().word())
          .ifPresent(it -> inputs.add(new Input(setting.label().orElse(""), it, setting.value())));
    }
    return new WindowDefinition(
        window.name(),
        window.find(SettingWord.ON).flatMap(WindowDefinition::word),
        window.find(SettingWord.WINDOW_KEY).map(WindowDefinition::parts).orElse(List.of()),
        window.find(SettingWord.WHERE),
        window.find(SettingWord.OVER).flatMap(over -> period(over, zone(window))),
        window.find(SettingWord.TIME),
        window
            .find(SettingWord.LATE)
            .map(WindowDefinition::duration)
            .orElse(Optional.of(LATE_DEFAULT)),
        inputs,
        window.span());
  }

  /** Returns the name that an expression is, with or without quotes. */
  public static Optional<String> word(Expr expr) {
    if (expr instanceof Expr.Literal(Value.Text(var text), _)) {
      return Optional.of(text);
    }
    return expr instanceof Expr.Path path && path.segments().size() == 1
        ? Optional.of(path.head())
        : Optional.empty();
  }

  /** Returns the fields of a key, which is one expression or a list of them. */
  public static List<Expr> parts(Expr key) {
    return key instanceof Expr.ListOf(var elements, _) ? elements : List.of(key);
  }

  /** Finds a named value. */
  public Optional<Input> input(String label) {
    return inputs.stream().filter(input -> input.label().equals(label)).findFirst();
  }

  /** Returns the names that rules can read, including {@code count}. */
  public List<String> labels() {
    List<String> labels = new ArrayList<>(List.of(WindowCodec.COUNT));
    inputs.forEach(input -> labels.add(input.label()));
    return labels;
  }

  /** Whether rules can read a name. */
  public boolean has(String label) {
    return labels().contains(label) || isDerived(label);
  }

  /** Whether a name is {@code now} or like {@code count_before}, and is not a named value. */
  public boolean isDerived(String label) {
    if (input(label).isPresent()) {
      return false;
    }
    String base = withoutBefore(label);
    return label.equals(WindowCodec.NOW)
        || (!base.equals(label)
            && labels().contains(base)
            && input(base).filter(it -> it.aggregate() == Aggregate.PREVIOUS).isEmpty());
  }

  /** Returns the named value that a name reads, with or without the current message. */
  public Optional<Input> source(String label) {
    return input(isDerived(label) ? withoutBefore(label) : label);
  }

  private static String withoutBefore(String label) {
    return label.endsWith(WindowCodec.BEFORE)
        ? label.substring(0, label.length() - WindowCodec.BEFORE.length())
        : label;
  }

  /** Returns whether the window asks about the sender. Its macros must be expanded. */
  public boolean readsSender() {
    return Calls.names(asRule()).stream()
        .anyMatch(function -> Builtin.named(function).filter(Builtin::readsSender).isPresent());
  }

  /** Returns a rule with the same schema, condition and expressions, for code that takes rules. */
  public Rule asRule() {
    List<Expr.Entry> values = new ArrayList<>();
    keys.forEach(key -> values.add(new Expr.Entry("", key)));
    inputs.forEach(input -> values.add(new Expr.Entry(input.label(), input.value())));
    time.ifPresent(it -> values.add(new Expr.Entry("", it)));
    List<Effect> effects = List.of(new Effect.Emit("", values, span));
    return new Rule(
        name, "", on, 0, true, false, List.of(), List.of(), where, List.of(), effects, span);
  }

  /** Returns a rule that matches the counted messages, and adds the values that are numbers. */
  public Rule asCountingRule() {
    Expr counts = where.orElse(new Expr.Literal(Value.Bool.TRUE, span));
    for (Expr key : keys) {
      // A comparison is unknown if the key is missing or null.
      Expr hasValue = new Expr.Binary(Expr.BinaryOperator.EQUAL, key, key, span);
      counts = new Expr.Binary(Expr.BinaryOperator.AND, counts, hasValue, span);
    }
    List<Effect> sums =
        inputs.stream()
            .filter(it -> OF_NUMBERS.contains(it.aggregate()))
            .<Effect>map(it -> new Effect.Add("", it.value(), span))
            .toList();
    return new Rule(
        name,
        "",
        on,
        0,
        true,
        false,
        List.of(),
        List.of(),
        Optional.of(counts),
        List.of(),
        sums,
        span);
  }

  /**
   * Returns the parts of the definition on which the state depends, by their names for users. If
   * one of them changes, the window starts empty. The texts are part of stored ids, and must not
   * change.
   */
  public Map<String, String> identity() {
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put("'on'", on.orElse(""));
    parts.put("'key'", ExpressionPrinter.print(new Expr.ListOf(keys, span)));
    parts.put("'where'", where.map(ExpressionPrinter::print).orElse(""));
    WindowPeriod known = period.orElse(null);
    parts.put("'over'", known == null ? "" : length(known));
    parts.put("'zone'", known instanceof WindowPeriod.Calendar(_, var zone) ? zone.getId() : "");
    parts.put("named values", inputs.stream().map(Input::text).collect(Collectors.joining("\n")));
    time.ifPresent(it -> parts.put("'time'", "time " + ExpressionPrinter.print(it)));
    return parts;
  }

  /** Returns the form for messages and the state. The window must have no errors. */
  public WindowCodec codec() {
    return codec(List.of());
  }

  /** Returns the form that also gives some {@linkplain #isDerived derived} values. */
  public WindowCodec codec(List<String> derived) {
    WindowPeriod known = period.orElseThrow();
    long id = WindowHasher.fingerprint(name + "\n" + String.join("\n", identity().values()));
    long length = known instanceof WindowPeriod.Sliding(var millis) ? millis : 0;
    long lateMillis = time.isPresent() ? late.orElseThrow().toMillis() : 0;
    List<Aggregate> aggregates = inputs.stream().map(Input::aggregate).toList();
    WindowShape shape =
        new WindowShape(id, name, length, aggregates, lateMillis, !derived.isEmpty(), length > 0);
    return new WindowCodec(shape, known, inputs.stream().map(Input::label).toList(), derived);
  }

  private static String length(WindowPeriod period) {
    return switch (period) {
      case WindowPeriod.Sliding(var millis) -> Long.toString(millis);
      case WindowPeriod.Calendar(var unit, _) -> unit.word();
    };
  }

  private WindowDefinition withExpressionsOf(Rule rule) {
    List<Expr> values =
        ((Effect.Emit) rule.effects().getFirst()).data().stream().map(Expr.Entry::value).toList();
    List<Input> changed = new ArrayList<>();
    for (Input input : inputs) {
      Expr value = values.get(keys.size() + changed.size());
      changed.add(new Input(input.label(), input.aggregate(), value));
    }
    List<Expr> key = values.subList(0, keys.size());
    return with(key, rule.when(), time.map(_ -> values.getLast()), changed);
  }

  private WindowDefinition with(
      List<Expr> key, Optional<Expr> condition, Optional<Expr> ownTime, List<Input> values) {
    return new WindowDefinition(name, on, key, condition, period, ownTime, late, values, span);
  }

  private static Optional<Duration> duration(Expr expr) {
    return expr instanceof Expr.Literal(Value.Length(var length), _)
            && length.compareTo(LENGTH_MIN) >= 0
            && length.compareTo(LENGTH_MAX) <= 0
        ? Optional.of(length)
        : Optional.empty();
  }

  private static ZoneId zone(Configured window) {
    return ZoneId.of(
        window
            .find(SettingWord.ZONE)
            .flatMap(WindowDefinition::word)
            .filter(ZoneId.getAvailableZoneIds()::contains)
            .orElse("UTC"));
  }

  private static Optional<WindowPeriod> period(Expr over, ZoneId zone) {
    if (over instanceof Expr.Literal(Value.Length _, _)) {
      return duration(over).map(length -> new WindowPeriod.Sliding(length.toMillis()));
    }
    return word(over)
        .flatMap(WindowPeriod.Unit::named)
        .map(unit -> new WindowPeriod.Calendar(unit, zone));
  }
}
