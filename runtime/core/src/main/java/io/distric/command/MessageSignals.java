package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.ast.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The signals and cancellations that rules send for one message. They are a field of {@link
 * Command.AcceptMessage}.
 *
 * @param signals in the order of the rules
 * @param roles roles of the message's sender
 * @param keptBytesMax memory that the kept signals of the partition may take. It is in the command,
 *     so that replicas with other settings decide alike
 */
public record MessageSignals(List<RuleSignal> signals, List<String> roles, long keptBytesMax) {

  /** For a message whose rules send no signals. */
  public static final MessageSignals NONE = new MessageSignals(List.of(), List.of(), 0);

  public MessageSignals {
    signals = List.copyOf(signals);
    roles = List.copyOf(roles);
  }

  /**
   * A signal to the instance of a workflow with a business key, or to the instances of its reach.
   *
   * @param key the business key; null if the message has no value for it
   * @param payload a JSON object
   * @param keepMillis how long the signal waits for its instance; 0: it does not wait
   * @param start the run if no instance has the key; null without the option {@code start}
   * @param drop whether it is dropped, and not listed as a dead letter, if nothing uses it
   */
  public record RuleSignal(
      String ruleId,
      String workflow,
      String name,
      @Nullable String key,
      byte[] payload,
      long keepMillis,
      Reach reach,
      Command.@Nullable Run start,
      boolean drop) {

    /** A signal that starts nothing. */
    public RuleSignal(
        String ruleId,
        String workflow,
        String name,
        @Nullable String key,
        byte[] payload,
        long keepMillis,
        Reach reach) {
      this(ruleId, workflow, name, key, payload, keepMillis, reach, null, false);
    }

    public RuleSignal starting(Command.Run run) {
      return new RuleSignal(ruleId, workflow, name, key, payload, keepMillis, reach, run, drop);
    }

    /** Returns this signal with a value of the option {@code drop}. */
    public RuleSignal dropping(boolean drop) {
      return new RuleSignal(ruleId, workflow, name, key, payload, keepMillis, reach, start, drop);
    }

    private RuleSignal with(Reach other) {
      return new RuleSignal(ruleId, workflow, name, key, payload, keepMillis, other);
    }
  }

  /** Reads the signals from the fields of a message. */
  public static MessageSignals of(TaggedFields fields) {
    byte[] bytes = fields.bytes(TaggedFields.Field.SIGNALS);
    if (bytes == null) {
      return NONE;
    }
    WireReader in = new WireReader(bytes);
    List<RuleSignal> signals = new ArrayList<>(in.list(6, () -> read(in)));
    List<String> roles = in.list(1, in::text);
    long keptBytesMax = in.varint();
    if (in.remaining() > 0) {
      signals.replaceAll(signal -> signal.with(Reach.readFrom(in)));
    }
    if (in.remaining() > 0) {
      signals.replaceAll(signal -> in.flag() ? signal.starting(readStart(in)) : signal);
    }
    if (in.remaining() > 0) {
      signals.replaceAll(signal -> signal.dropping(in.flag()));
    }
    return new MessageSignals(signals, roles, keptBytesMax);
  }

  /** Returns the runs of a message and of its signals. The partition needs their definitions. */
  public static List<Command.Run> possibleRuns(Command.AcceptMessage message) {
    MessageSignals sent = of(message.fields());
    return sent.isEmpty()
        ? message.runs()
        : Stream.concat(message.runs().stream(), sent.starts().stream()).toList();
  }

  /** Returns the runs of the signals with {@code start}. */
  public List<Command.Run> starts() {
    return signals.stream().flatMap(it -> Stream.ofNullable(it.start)).toList();
  }

  /** Writes the run of a signal, which has no options. */
  public static void writeStart(WireWriter out, Command.Run run) {
    out.text(run.ruleId());
    out.text(run.workflow());
    out.varint(run.version());
    out.bytes(run.input());
    TaggedFields.write(out, run.fields());
  }

  public static Command.Run readStart(WireReader in) {
    return new Command.Run(
        in.text(), in.text(), in.varint(), in.bytes(), Options.NONE, TaggedFields.read(in));
  }

  private static RuleSignal read(WireReader in) {
    return new RuleSignal(
        in.text(), in.text(), in.text(), in.textOrNull(), in.bytes(), in.varint(), Reach.ONE);
  }

  public boolean isEmpty() {
    return signals.isEmpty();
  }

  /** Returns the fields of a message with these signals. */
  public TaggedFields addTo(TaggedFields fields) {
    if (isEmpty()) {
      return fields;
    }
    WireWriter out = new WireWriter(128);
    out.varint(signals.size());
    for (RuleSignal signal : signals) {
      out.text(signal.ruleId);
      out.text(signal.workflow);
      out.text(signal.name);
      out.textOrNull(signal.key);
      out.bytes(signal.payload);
      out.varint(signal.keepMillis);
    }
    out.varint(roles.size());
    roles.forEach(out::text);
    out.varint(keptBytesMax);
    // The last sections are left out if they hold only defaults.
    boolean drops = signals.stream().anyMatch(RuleSignal::drop);
    boolean starts = drops || !starts().isEmpty();
    if (starts || signals.stream().anyMatch(signal -> signal.reach.isBroadcast())) {
      signals.forEach(signal -> signal.reach.writeTo(out));
    }
    if (starts) {
      for (RuleSignal signal : signals) {
        out.flag(signal.start != null);
        if (signal.start != null) {
          writeStart(out, signal.start);
        }
      }
    }
    if (drops) {
      signals.forEach(signal -> out.flag(signal.drop));
    }
    return fields.withBytes(TaggedFields.Field.SIGNALS, out.toByteArray());
  }
}
