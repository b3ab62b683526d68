package io.distric.dsl.match.rule;

import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.WindowPlan;
import io.distric.dsl.match.WindowRequest;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The code of the windows of a catalog, and of the keys by which its rules read them.
 *
 * @param sources the windows themselves, and then the reads by a key
 * @param code the conditions and expressions of the sources
 */
public record CompiledWindows(List<Source> sources, RuleCode code, Set<String> liveTables)
    implements WindowPlan {

  /** The number of an absent condition. */
  public static final int ANY = -1;

  /**
   * A way in which a message accesses a window.
   *
   * @param name the name of the values for rules
   * @param schema the schema of the messages
   * @param key the expressions of the key
   * @param counting null if the source only reads
   * @param timing null if the window has no {@code time}
   */
  public record Source(
      String name,
      WindowCodec window,
      SchemaMark schema,
      List<Integer> key,
      @Nullable Counting counting,
      @Nullable Timing timing) {}

  /**
   * Where a window finds the own time of a message. Messages of other schemas have none.
   *
   * @param schema the schema of the window
   * @param time the expression
   */
  public record Timing(SchemaMark schema, int time) {}

  /**
   * How a window counts messages.
   *
   * @param where number of the condition, or {@link #ANY}
   * @param inputs the expressions of the aggregates
   */
  public record Counting(int where, List<Integer> inputs) {}

  public CompiledWindows {
    sources = List.copyOf(sources);
    liveTables = Set.copyOf(liveTables);
  }

  @Override
  public boolean isEmpty() {
    return sources.isEmpty();
  }

  @Override
  public List<WindowShape> shapes() {
    return sources.stream()
        .filter(source -> source.counting() != null)
        .map(source -> source.window().shape())
        .toList();
  }

  @Override
  public WindowRequest request(MessageView message, WindowHasher hasher) {
    SlotView view = (SlotView) message;
    boolean begun = view.slots().budget().begin();
    try {
      return requestWithinBudget(view, hasher);
    } finally {
      view.slots().budget().end(begun);
    }
  }

  private WindowRequest requestWithinBudget(SlotView view, WindowHasher hasher) {
    ((CompiledMatcher) view.owner()).admit(view);
    if (view.isRefused()) {
      return WindowRequest.NONE;
    }
    MessageSlots slots = view.slots();
    List<WindowAccess> accesses = new ArrayList<>();
    List<WindowRequest.Named> names = new ArrayList<>();
    for (int i = 0; i < sources.size(); i++) {
      Source source = sources.get(i);
      slots.budget().next();
      WindowAccess access =
          applies(source, slots) && isNew(source, names) ? access(source, slots, hasher) : null;
      if (access != null) {
        names.add(new WindowRequest.Named(source.name(), source.window(), add(access, accesses)));
      }
    }
    return new WindowRequest(accesses, view.shared(names));
  }

  @Override
  public WindowRequest request(MessageView message, WindowHasher hasher, long timeMillis) {
    MessageSlots slots = ((SlotView) message).slots();
    long now = slots.nowMillis();
    slots.setNow(timeMillis);
    WindowRequest request = request(message, hasher);
    slots.setNow(now);
    return request;
  }

  @Override
  public List<String> withoutKey(MessageView message, WindowRequest request) {
    if (message.isRefused()) {
      return List.of();
    }
    MessageSlots slots = ((SlotView) message).slots();
    List<String> names = new ArrayList<>();
    for (Source source : sources) {
      Counting counting = source.counting();
      if (counting != null
          && applies(source, slots)
          && isNew(source, request.names())
          && (counting.where() == ANY || code.test(counting.where(), slots))) {
        names.add(source.name());
      }
    }
    return names;
  }

  @Override
  public boolean isSuspect(MessageView message) {
    SlotView view = (SlotView) message;
    return !sources.isEmpty() && ((CompiledMatcher) view.owner()).isSuspect(view);
  }

  private static boolean applies(Source source, MessageSlots slots) {
    return source.schema().isIn(slots);
  }

  @Override
  public WindowPlan only(Set<String> windows) {
    List<Source> named =
        sources.stream().filter(it -> windows.contains(it.window().shape().name())).toList();
    return new CompiledWindows(named, code, liveTables);
  }

  @Override
  public int keySize(String window) {
    return own(window).map(source -> source.key().size()).orElse(-1);
  }

  @Override
  public Optional<WindowRequest> lookup(
      String window, List<String> key, long timeMillis, WindowHasher hasher) {
    Source source = own(window).filter(it -> it.key().size() == key.size()).orElse(null);
    List<Value> parts = key.stream().<Value>map(Value.Text::new).toList();
    WindowAccess access =
        source == null ? null : source.window().access(parts, null, timeMillis, hasher);
    if (source == null || access == null) {
      return Optional.empty();
    }
    // Derived values describe a message, and a lookup has none.
    WindowCodec codec = source.window();
    WindowCodec plain = new WindowCodec(codec.shape(), codec.period(), codec.labels());
    WindowRequest.Named named = new WindowRequest.Named(window, plain, 0);
    return Optional.of(new WindowRequest(List.of(access), List.of(named)));
  }

  private Optional<Source> own(String window) {
    return sources.stream()
        .filter(source -> source.counting() != null && source.name().equals(window))
        .findFirst();
  }

  private static boolean isNew(Source source, List<WindowRequest.Named> names) {
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).name().equals(source.name())) {
        return false;
      }
    }
    return true;
  }

  /** Returns null if the message has no key, or if it fails the condition of a window. */
  private @Nullable WindowAccess access(Source source, MessageSlots slots, WindowHasher hasher) {
    Timing timing = source.timing();
    long receivedAt = slots.nowMillis();
    long time =
        timing != null && timing.schema().isIn(slots)
            ? source.window().ownTime(code.value(timing.time(), slots), receivedAt)
            : WindowAccess.NO_TIME;
    if (time == WindowAccess.NO_TIME) {
      return accessNow(source, slots, hasher);
    }
    slots.setNow(time);
    WindowAccess access = accessNow(source, slots, hasher);
    slots.setNow(receivedAt);
    return access == null ? null : access.at(time);
  }

  private @Nullable WindowAccess accessNow(Source source, MessageSlots slots, WindowHasher hasher) {
    Counting counting = source.counting();
    if (counting != null && counting.where() != ANY && !code.test(counting.where(), slots)) {
      return null;
    }
    List<Value> inputs = counting == null ? null : values(counting.inputs(), slots);
    return source.window().access(values(source.key(), slots), inputs, slots.nowMillis(), hasher);
  }

  private List<Value> values(List<Integer> expressions, MessageSlots slots) {
    if (expressions.size() < 2) {
      return expressions.isEmpty() ? List.of() : List.of(code.value(expressions.getFirst(), slots));
    }
    List<Value> values = new ArrayList<>(expressions.size());
    for (int expression : expressions) {
      values.add(code.value(expression, slots));
    }
    return values;
  }

  /** Returns the position of an access. A read shares the result of an equal key that counts. */
  private static int add(WindowAccess access, List<WindowAccess> accesses) {
    for (int i = 0; i < accesses.size(); i++) {
      if (accesses.get(i).hasKeyOf(access)) {
        return i;
      }
    }
    accesses.add(access);
    return accesses.size() - 1;
  }
}
