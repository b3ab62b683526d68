package io.distric.workflow.decide.values;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.command.KeyText;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Value;
import io.distric.protocol.Partner;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.TaskPolicy;
import io.distric.workflow.plan.UrlTemplate;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.Site;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.Scheduling;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Computes the {@link SchedulingOptions} of a task that has become ready. */
public final class SchedulingValues {

  /** Maximum length of a label's value. Log entries and metrics repeat it. */
  private static final int LABEL_CHARS_MAX = 256;

  /** The engine does not know the lease of a worker that runs none of its tasks. */
  private static final long LEASE_MILLIS_MAX = 60_000;

  private final InstanceDraft instance;
  private final PlanNode node;
  private Event.@Nullable Failure failure;

  private SchedulingValues(InstanceDraft instance, PlanNode node) {
    this.instance = instance;
    this.node = node;
  }

  /** Gives a task its values. If one is invalid, the task fails in a follow-up. */
  public static void compute(InstanceDraft instance, int ordinal) {
    // After a move, a task can still have the values of another version.
    boolean computes =
        instance.header().policy(ordinal).computesScheduling()
            || instance.task(ordinal).scheduling() != null
            || inherited(instance, instance.node(ordinal)) != null
            || (instance.header().policy(ordinal).locality() == null
                && parentWithLocality(instance) != null);
    if (!computes || !instance.has(EngineFeature.COMPUTED_SCHEDULING)) {
      return;
    }
    SchedulingValues values = new SchedulingValues(instance, instance.node(ordinal));
    instance.step(ordinal).schedule(values.all().with(instance.task(ordinal).turn()));
    if (values.failure != null) {
      instance.step(ordinal).failLater(values.failure);
    }
  }

  /** Stores the partner of a task if the host in its URL is computed. */
  public static void computePartner(InstanceDraft instance, int ordinal) {
    PlanNode node = instance.node(ordinal);
    PlanNode.RunTask task = node.task();
    if (task.references().partner() != null
        || task.references().connection() != null
        || !instance.has(EngineFeature.ROOM_FOR_PARTNERS)) {
      return;
    }
    String parameter = UrlTemplate.addressParameter(task.type());
    Value url = task.input().field(parameter, UndoValues.scope(instance, node));
    String partner = url instanceof Value.Text(String text) ? Partner.ofUrl(text) : "";
    Scheduling values =
        Objects.requireNonNullElse(instance.task(ordinal).scheduling(), Scheduling.NONE);
    if (!partner.equals(values.partner())) {
      instance.step(ordinal).schedule(values.withPartner(partner));
    }
  }

  private Scheduling all() {
    Locality locality =
        find(Locality.OPTION)
            .or(this::localityOfParent)
            .map(this::locality)
            .orElse(inherited(instance, node));
    long startMillis =
        find(Options.START_TIMEOUT)
            .filter(_ -> !SchedulingOptions.hasNoStartLimit(node.task().options()))
            .map(it -> startMillis(it.value))
            .orElse(0L);
    Optional<Value> concurrency = find(Options.CONCURRENCY).map(Found::value);
    String share = find(Options.FAIR).map(it -> KeyText.of(it.value)).orElse(null);
    Scheduling before =
        Objects.requireNonNullElse(instance.task(node.ordinal()).scheduling(), Scheduling.NONE);
    return new Scheduling(
        locality,
        startMillis,
        concurrency.map(this::key).orElse(0L),
        concurrency.map(this::max).orElse(0),
        share == null ? 0 : Mix.mix(0, share) | 1,
        null,
        Long.MAX_VALUE,
        before.stops(),
        before.partner(),
        before.patience());
  }

  private Optional<Found> localityOfParent() {
    InstanceHeader parent = parentWithLocality(instance);
    if (parent == null) {
      return Optional.empty();
    }
    var start =
        new DeclaredKey.Start(parent.input, parent.message, parent.receivedAt, parent.age());
    Value labels = Objects.requireNonNull(parent.plan.locality).evaluate(parent.plan, start);
    return parent.plan.defaults.find(Locality.OPTION).map(it -> new Found(it, labels));
  }

  /** Returns the nearest instance around a nested one that passes on a locality, or null. */
  private static @Nullable InstanceHeader parentWithLocality(InstanceDraft instance) {
    InstanceHeader header = instance.header();
    while (header.nesting != null) {
      InstanceState outer = instance.decision().instances.get(header.nesting.outer());
      if (outer == null) {
        return null;
      }
      header = outer.header;
      if (header.plan.locality != null) {
        return header;
      }
    }
    return null;
  }

  /**
   * Returns the required labels of the task that an undo reverses, if its agent offers the undo.
   */
  private static @Nullable Locality inherited(InstanceDraft instance, PlanNode node) {
    Effect effect = undone(instance, node);
    Site site = effect == null ? null : effect.request().site();
    return site != null && site.offers(node.task().type()) ? site.locality() : null;
  }

  private static @Nullable Effect undone(InstanceDraft instance, PlanNode node) {
    EffectRecord record = node.part() == PlanNode.Part.UNDO ? instance.effects() : null;
    return record == null ? null : record.lastUndone(node.id());
  }

  /** An option as it is written, and the value of its expression. */
  private record Found(Expr written, Value value) {}

  /** Takes an option from the task, else from the action of the rule, else from the defaults. */
  private Optional<Found> find(String name) {
    return written(node.task().options(), name)
        .filter(this::hasValues)
        .map(it -> new Found(it.value(), evaluate(it, false)))
        .or(
            () ->
                written(instance.header().options.options(), name)
                    .filter(it -> !OldValues.isUncomputed(instance, it))
                    .map(it -> new Found(it.value(), constant(it))))
        .or(
            () ->
                written(instance.plan().defaults, name)
                    .filter(this::hasValues)
                    .map(it -> new Found(it.value(), evaluate(it, true))));
  }

  private boolean hasValues(Expr.Entry option) {
    return !OldValues.lacksAny(instance, node, option);
  }

  /** A {@code locality} of another form is like no option. The checker warns of it. */
  private static Optional<Expr.Entry> written(Options options, String name) {
    return options
        .find(name)
        .filter(value -> !name.equals(Locality.OPTION) || !Locality.labelsOf(value).isEmpty())
        .map(value -> new Expr.Entry(name, value));
  }

  private Value evaluate(Expr.Entry option, boolean isDefault) {
    for (PlanNode.Computed computed : node.task().scheduling()) {
      if (computed.name().equals(option.key()) && computed.isDefault() == isDefault) {
        return computed.value().evaluate(UndoValues.scope(instance, node));
      }
    }
    return constant(option);
  }

  private static Value constant(Expr.Entry option) {
    return SchedulingOptions.valueOf(SchedulingOptions.expression(option));
  }

  /** Returns null if the task ignores the option. */
  private @Nullable Locality locality(Found option) {
    Optional<Locality> texts = Locality.of(option.written);
    if (texts.isPresent()) {
      return texts.get();
    }
    boolean isRequired = Locality.isRequired(option.written);
    Map<String, String> labels = new TreeMap<>();
    for (Expr.Entry label : Locality.labelsOf(option.written)) {
      Value value = field(option.value, label.key());
      String text = KeyText.of(value);
      if (text != null && !text.isEmpty() && text.length() <= LABEL_CHARS_MAX) {
        labels.put(label.key(), text);
      } else if (isRequired && OldValues.ignoresInvalid(instance)) {
        return null;
      } else if (isRequired) {
        refuse(
            Locality.OPTION,
            "a text of 1 to " + LABEL_CHARS_MAX + " characters for the label '" + label.key() + "'",
            value);
      }
    }
    return new Locality(isRequired, labels);
  }

  private long startMillis(Value value) {
    if (Functions.durationOrSame(value) instanceof Value.Length(Duration length)
        && length.isPositive()) {
      return TaskPolicy.millis(length) + millisForUndoneTask();
    }
    refuse(Options.START_TIMEOUT, "a duration above zero", value);
    return 0;
  }

  /** An undo must not fail because it waits for the end of an attempt without a result. */
  private long millisForUndoneTask() {
    Effect effect = undone(instance, node);
    PlanNode task =
        effect == null || effect.request().isCertain()
            ? null
            : instance.plan().named(effect.step());
    return task == null || task.undo() < 0
        ? 0
        : TimeOptions.timeoutMillis(instance, task.ordinal()) + LEASE_MILLIS_MAX;
  }

  private long key(Value concurrency) {
    Value value = field(concurrency, SchedulingOptions.KEY);
    String text = KeyText.of(value);
    if (text == null) {
      refuse(Options.CONCURRENCY, "a text or a number as its key", value);
    }
    return text == null ? 0 : Mix.mix(0, text);
  }

  private int max(Value concurrency) {
    Value value = field(concurrency, SchedulingOptions.MAX);
    if (value instanceof Value.Num(BigDecimal number)
        && number.signum() > 0
        && number.stripTrailingZeros().scale() <= 0) {
      return number.min(BigDecimal.valueOf(Integer.MAX_VALUE)).intValue();
    }
    refuse(Options.CONCURRENCY, "a whole number from 1 as its max", value);
    return 0;
  }

  private static Value field(Value map, String name) {
    return map instanceof Value.Fields(var fields)
        ? fields.getOrDefault(name, Value.Missing.MISSING)
        : Value.Missing.MISSING;
  }

  private void refuse(String option, String expected, Value value) {
    if (failure == null) {
      failure =
          new Event.Failure(
              TimeOptions.INVALID, TimeOptions.needs(instance, option, node.id(), expected, value));
    }
  }
}
