package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the rules that match a message. Computes the inputs of workflows and the data of events
 * (their bodies) only when they are read, or before a rule changes the message.
 */
final class MatchBuffer implements Matches {

  private final ChainProgress chains;
  private final List<Run> runs = new ArrayList<>();
  private final List<Emit> emits = new ArrayList<>();
  private final List<Signal> signals = new ArrayList<>();
  private final List<Optional<Run>> signalStarts = new ArrayList<>();
  private final List<Cancel> cancels = new ArrayList<>();
  private final List<String> uncounts = new ArrayList<>();
  private final JsonWriter writer = new JsonWriter();
  private final JsonWriter reply = new JsonWriter();

  /** The names of the fields in {@link #reply}. */
  private final List<String> replied = new ArrayList<>();

  private boolean hasReply;
  private final List<CompiledRule> rules = new ArrayList<>();

  /** Number of rules whose bodies were computed. */
  private int computed;

  private final List<CompiledRule> shadows = new ArrayList<>();
  private @Nullable SlotView view;

  MatchBuffer(ChainProgress chains) {
    this.chains = chains;
  }

  /** The state of the chains for this message. */
  ChainProgress chains() {
    return chains;
  }

  void begin(SlotView message) {
    chains.begin();
    view = message;
    rules.clear();
    computed = 0;
    runs.clear();
    emits.clear();
    signals.clear();
    signalStarts.clear();
    cancels.clear();
    uncounts.clear();
    shadows.clear();
    hasReply = false;
  }

  void add(CompiledRule rule) {
    rules.add(rule);
  }

  List<CompiledRule> rules() {
    return rules;
  }

  void addShadow(CompiledRule rule) {
    shadows.add(rule);
  }

  /** Computes the bodies of all rules that matched so far. */
  void computeBodies() {
    SlotView message = view;
    if (message == null || computed == rules.size()) {
      return;
    }
    boolean begun = message.slots().budget().begin();
    try {
      computeRest(message);
    } catch (ValueTooLargeException tooLarge) {
      throw rules.get(computed).named(tooLarge);
    } finally {
      message.slots().budget().end(begun);
    }
  }

  private void computeRest(SlotView message) {
    for (; computed < rules.size(); computed++) {
      CompiledRule rule = rules.get(computed);
      // The matcher itself computes the bodies of rules with edits, in the order of their effects.
      if (rule.startsOrEmits() && !rule.hasEdits()) {
        rule.bindLets(message.slots());
        for (RuleEffect effect : rule.effects()) {
          computeBodies(effect, rule, message.slots());
        }
      }
    }
  }

  /** Records that the bodies of the last rule were computed. */
  void markComputed() {
    computed = rules.size();
  }

  void computeBodies(RuleEffect effect, CompiledRule rule, MessageSlots slots) {
    switch (effect) {
      case RuleEffect.Run run -> {
        byte[] input = json(run.input(), rule, slots);
        runs.add(new Run(rule.id(), run.workflow(), input, options(run, rule, slots)));
      }
      case RuleEffect.Signal(
              var workflow,
              var name,
              var payload,
              int key,
              var keep,
              int computedKeep,
              var labels,
              var start,
              boolean drop) -> {
        signalStarts.add(
            start.map(
                input -> new Run(rule.id(), workflow, json(input, rule, slots), Options.NONE)));
        signals.add(
            new Signal(
                rule.id(),
                workflow,
                name,
                rule.kept(key, slots),
                json(payload, rule, slots),
                keep,
                computedKeep == RuleEffect.Run.NO_KEY
                    ? Value.Missing.MISSING
                    : rule.kept(computedKeep, slots),
                values(labels, rule, slots),
                drop));
      }
      case RuleEffect.Cancel(var workflow, int key, var labels, boolean drop) ->
          cancels.add(
              new Cancel(
                  rule.id(), workflow, rule.kept(key, slots), values(labels, rule, slots), drop));
      case RuleEffect.Emit(var topic, var data) ->
          emits.add(new Emit(rule.id(), topic, json(data, rule, slots)));
      case RuleEffect.Uncount(var window) -> {
        if (!uncounts.contains(window)) {
          uncounts.add(window);
        }
      }
      case RuleEffect.Reply(var fields) -> addToReply(fields, rule, slots);
      case RuleEffect.Set _, RuleEffect.Remove _, RuleEffect.Add _, RuleEffect.Stop _ -> {
        // The matcher applies these.
      }
    }
  }

  /** Keeps missing values, because the other labels alone would select more instances. */
  private static Map<String, Value> values(
      List<RuleEffect.ComputedOption> labels, CompiledRule rule, MessageSlots slots) {
    if (labels.isEmpty()) {
      return Map.of();
    }
    Map<String, Value> values = new LinkedHashMap<>();
    labels.forEach(label -> values.put(label.name(), rule.kept(label.expression(), slots)));
    return Collections.unmodifiableMap(values);
  }

  private void addToReply(
      List<Map.Entry<String, RuleEffect.Part>> fields, CompiledRule rule, MessageSlots slots) {
    if (!hasReply) {
      hasReply = true;
      replied.clear();
      reply.reset();
      reply.raw('{');
    }
    // One action has no name twice, so most replies need no search.
    Set<String> earlier = replied.isEmpty() ? Set.of() : new HashSet<>(replied);
    for (int i = 0; i < fields.size(); i++) {
      Map.Entry<String, RuleEffect.Part> field = fields.get(i);
      if (!earlier.contains(field.getKey()) && write(field.getValue(), rule, slots, reply)) {
        replied.add(field.getKey());
      }
    }
  }

  /** Replaces expressions that read the message by their values. */
  private static Options options(RuleEffect.Run run, CompiledRule rule, MessageSlots slots) {
    Options options = run.options();
    if (run.idempotencyKey() != RuleEffect.Run.NO_KEY) {
      options = options.withIdempotencyKey(literal(rule.kept(run.idempotencyKey(), slots)));
    }
    if (run.affinity() != RuleEffect.Run.NO_KEY) {
      options = options.withAffinity(literal(rule.kept(run.affinity(), slots)));
    }
    if (run.computed().isEmpty()) {
      return options;
    }
    List<Expr.Entry> more = new ArrayList<>(options.more());
    for (RuleEffect.ComputedOption option : run.computed()) {
      more.removeIf(entry -> entry.key().equals(option.name()));
      Value value = rule.kept(option.expression(), slots);
      if (option.name().equals(StartOptions.BATCH)) {
        more.add(new Expr.Entry(option.name(), new Expr.Literal(value, Span.NONE)));
        if (!StartOptions.hasTime(value)) {
          slots.doubt();
        }
      } else if (option.name().equals(Locality.OPTION)
          || option.name().equals(Options.CONCURRENCY)) {
        Expr written = options.find(option.name()).orElseThrow();
        more.add(new Expr.Entry(option.name(), SchedulingOptions.withValues(written, value)));
      } else if (StartOptions.isValue(value)) {
        more.add(new Expr.Entry(option.name(), new Expr.Literal(value, Span.NONE)));
      } else if (StartOptions.required(options).stream()
          .anyMatch(it -> it.key().equals(option.name()))) {
        slots.doubt();
      }
    }
    return options.withMore(more);
  }

  /** Returns the value of an option; empty for types that options cannot have. */
  private static Optional<Expr> literal(Value value) {
    return StartOptions.isValue(value)
        ? Optional.of(new Expr.Literal(value, Span.NONE))
        : Optional.empty();
  }

  private byte[] json(RuleEffect.Body body, CompiledRule rule, MessageSlots slots) {
    return switch (body) {
      case RuleEffect.Body.Constant(var json) -> slots.budget().keep(json);
      case RuleEffect.Body.Assembled(var parts) -> {
        writer.reset();
        writer.raw('{');
        for (int i = 0; i < parts.size(); i++) {
          var _ = write(parts.get(i), rule, slots, writer);
        }
        // This also removes the last comma.
        writer.close('}');
        yield slots.budget().keep(writer.toByteArray());
      }
    };
  }

  /** Writes a field and a comma. Returns false if the value is missing, so that it is left out. */
  private static boolean write(
      RuleEffect.Part part, CompiledRule rule, MessageSlots slots, JsonWriter writer) {
    switch (part.source()) {
      case RuleEffect.Source.Fixed(var json) -> {
        writer.raw(part.key());
        writer.raw(json);
      }
      case RuleEffect.Source.Field(var slot) -> {
        if (slots.kind(slot) == MessageSlots.MISSING) {
          return false;
        }
        writer.raw(part.key());
        slots.write(slot, writer);
      }
      case RuleEffect.Source.Expression(var number) -> {
        Value value = rule.value(number, slots);
        if (value instanceof Value.Missing) {
          return false;
        }
        writer.raw(part.key());
        writer.value(value);
      }
    }
    writer.raw(',');
    return true;
  }

  @Override
  public int size() {
    return rules.size();
  }

  @Override
  public String ruleId(int position) {
    return rules.get(position).id();
  }

  @Override
  public int shadows() {
    return shadows.size();
  }

  @Override
  public String shadowId(int position) {
    return shadows.get(position).id();
  }

  @Override
  public int runs() {
    computeBodies();
    return runs.size();
  }

  @Override
  public Run run(int position) {
    computeBodies();
    return runs.get(position);
  }

  @Override
  public int emits() {
    computeBodies();
    return emits.size();
  }

  @Override
  public Emit emit(int position) {
    computeBodies();
    return emits.get(position);
  }

  @Override
  public byte @Nullable [] reply() {
    computeBodies();
    if (!hasReply) {
      return null;
    }
    // The closing brace replaces the last comma.
    byte[] open = reply.toByteArray();
    byte[] json = replied.isEmpty() ? Arrays.copyOf(open, 2) : open;
    json[json.length - 1] = '}';
    return json;
  }

  @Override
  public Map<String, Value> scores() {
    return view == null ? Map.of() : view.scores();
  }

  @Override
  public List<Signal> signals() {
    computeBodies();
    return signals.isEmpty() ? List.of() : List.copyOf(signals);
  }

  @Override
  public Optional<Run> startOfSignal(int position) {
    computeBodies();
    return signalStarts.get(position);
  }

  @Override
  public List<Cancel> cancels() {
    computeBodies();
    return cancels.isEmpty() ? List.of() : List.copyOf(cancels);
  }

  @Override
  public List<String> uncounts() {
    computeBodies();
    return uncounts.isEmpty() ? List.of() : List.copyOf(uncounts);
  }

  @Override
  public boolean rewritten() {
    return view != null && !view.edits().isEmpty();
  }

  @Override
  public List<Edit> edits() {
    return view == null ? List.of() : view.edits().all();
  }

  @Override
  public byte[] payload() {
    if (view == null) {
      throw new IllegalStateException("payload() was called before a message was matched");
    }
    return view.edits().payload();
  }
}
