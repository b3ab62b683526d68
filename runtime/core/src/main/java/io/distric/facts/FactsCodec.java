package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.EngineFeature;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowShape;
import io.distric.facts.FactsCommand.Count;
import io.distric.facts.FactsCommand.Keep;
import io.distric.facts.FactsCommand.Maintain;
import io.distric.replica.EntrySharing;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;

/** The stored format of the entries of the log {@code facts}: a list of commands with tags. */
@SuppressWarnings("EnumOrdinal") // constants are only appended
public final class FactsCodec {

  private static final int MAINTAIN = 1;
  private static final int COUNT = 2;
  private static final int KEEP = 3;
  private static final int TABLE = 4;
  private static final int UNCOUNT = 8;

  /** Precedes a command that counts, with its reversible windows and the bases of messages. */
  private static final int REVERSIBLE = 9;

  private static final int WINDOW = 11;
  private static final int FORGET = 255;
  private static final int PURGED = 254;
  private static final int MAINTAIN_WITH_LEVEL = 106;

  /** Bytes of a message, and of an access, without their texts and inputs. */
  private static final int FIXED_BYTES = 40;

  private static final WindowedMessage.Origin[] ORIGINS = WindowedMessage.Origin.values();

  private FactsCodec() {}

  /** Returns an entry with commands. */
  public static byte[] encode(List<FactsCommand> commands) {
    return encode(commands, new WireWriter(1024));
  }

  /** Returns an entry with commands. The writer is working memory that is used again. */
  static byte[] encode(List<FactsCommand> commands, WireWriter out) {
    out.clear();
    out.varint(commands.size());
    for (FactsCommand command : commands) {
      switch (command) {
        case Maintain maintain -> write(out, maintain);
        case Count count -> write(out, count);
        case Keep keep -> write(out, keep);
        case Uncount uncount -> {
          out.u8(UNCOUNT);
          uncount.write(out);
        }
        case FactsCommand.Purged purged -> {
          out.u8(PURGED);
          out.varint(purged.version());
        }
        case Forget forget -> {
          out.u8(FORGET);
          forget.write(out);
        }
        case WindowCommand change -> {
          out.u8(WINDOW);
          change.write(out);
        }
        case TableCommand change -> {
          out.u8(TABLE);
          change.write(out);
        }
      }
    }
    return out.toByteArray();
  }

  /** Returns about how many bytes a message takes in an entry. */
  public static int size(WindowedMessage message) {
    int bytes = FIXED_BYTES + message.client().length() + message.id().length();
    bytes += message.basis() == 0 ? 0 : Long.BYTES;
    for (int i = 0; i < message.accesses().size(); i++) {
      byte[] inputs = message.accesses().get(i).inputs();
      bytes += FIXED_BYTES + (inputs == null ? 0 : inputs.length);
    }
    return bytes;
  }

  private static void write(WireWriter out, Maintain maintain) {
    boolean hasLevel = maintain.level() > FactsState.LEVEL_MIN;
    out.u8(hasLevel ? MAINTAIN_WITH_LEVEL : MAINTAIN);
    out.signed(maintain.now());
    out.bytes(maintain.secret());
    maintain.limits().write(out);
    out.varint(maintain.catalogVersion());
    out.varint(maintain.windows().size());
    maintain.windows().forEach(out::i64);
    if (hasLevel) {
      out.varint(maintain.level());
      out.signed(maintain.wall());
    }
    if (EngineFeature.ROOM_FOR_RELOADS.isIn(maintain.level())) {
      out.flag(maintain.limits().reloads());
    }
    if (EngineFeature.STORED_DECISIONS.isIn(maintain.level())) {
      out.varint(maintain.limits().decisionBytes());
    }
  }

  private static void write(WireWriter out, Keep keep) {
    out.u8(KEEP);
    out.i64(keep.id());
    out.signed(keep.newest());
    out.bytes(keep.messages());
  }

  private static void write(WireWriter out, Count count) {
    if (!count.reversible().isEmpty()) {
      out.u8(REVERSIBLE);
      out.varint(count.reversible().size());
      count.reversible().forEach(out::i64);
      out.varint(count.messages().size());
      count.messages().forEach(message -> out.i64(message.basis()));
    }
    out.u8(COUNT);
    out.varint(count.catalogVersion());
    out.varint(count.messages().size());
    List<WindowShape> shapes = new ArrayList<>();
    for (WindowedMessage message : count.messages()) {
      out.text(message.client());
      out.text(message.id());
      out.u8(message.origin().ordinal());
      out.i64(message.bodyHash());
      out.signed(message.receivedAt());
      out.signed(message.receivedAt() - message.time());
      out.varint(message.accesses().size());
      for (int i = 0; i < message.accesses().size(); i++) {
        write(out, message.accesses().get(i), shapes);
      }
    }
  }

  /** The first access to a window in a command carries the shape, and later ones its number. */
  static void write(WireWriter out, WindowAccess access, List<WindowShape> shapes) {
    int number = 0;
    while (number < shapes.size() && !isSame(shapes.get(number), access.window())) {
      number++;
    }
    out.varint(number);
    if (number == shapes.size()) {
      shapes.add(access.window());
      out.bytes(access.window().toBytes());
    }
    out.i64(access.keyHigh());
    out.i64(access.keyLow());
    out.signed(access.periodEnd());
    out.bytesOrNull(access.inputs());
    if (access.window().hasTime()) {
      out.i64(access.ownTime());
    }
  }

  /** Avoids comparing the names and aggregates for each message. */
  private static boolean isSame(WindowShape one, WindowShape other) {
    return one.id() == other.id() && Objects.equals(one, other);
  }

  /** Reads the commands of an entry. They share no bytes with it. */
  static List<FactsCommand> decode(WireReader in) {
    List<FactsCommand> commands = in.list(1, () -> command(in));
    in.expectEnd();
    return commands;
  }

  private static Maintain maintainWithLevel(WireReader in) {
    long now = in.signed();
    byte[] secret = in.bytes();
    FactsLimits limits = FactsLimits.read(in);
    long catalogVersion = in.varint();
    List<Long> windows = in.list(Long.BYTES, in::i64);
    int level = in.varintIn(FactsState.LEVEL_MIN, EngineFeature.LEVEL_MAX);
    long wall = in.signed();
    boolean reloads = EngineFeature.ROOM_FOR_RELOADS.isIn(level) && in.flag();
    long decisionBytes = EngineFeature.STORED_DECISIONS.isIn(level) ? in.varint() : 0;
    return new Maintain(
        now,
        secret,
        limits.withReloads(reloads).withDecisionBytes(decisionBytes),
        catalogVersion,
        windows,
        level,
        wall);
  }

  private static FactsCommand command(WireReader in) {
    int tag = in.u8();
    return switch (tag) {
      case MAINTAIN ->
          new Maintain(
              in.signed(),
              in.bytes(),
              FactsLimits.read(in),
              in.varint(),
              in.list(Long.BYTES, in::i64));
      case MAINTAIN_WITH_LEVEL -> maintainWithLevel(in);
      case COUNT -> {
        List<WindowShape> shapes = new ArrayList<>();
        yield new Count(in.varint(), in.list(1, () -> message(in, shapes)));
      }
      case REVERSIBLE -> reversible(in);
      case UNCOUNT -> Uncount.read(in);
      case PURGED -> new FactsCommand.Purged(in.varint());
      case FORGET -> Forget.read(in);
      case KEEP -> new Keep(in.i64(), in.signed(), in.bytes());
      case WINDOW -> WindowCommand.read(in);
      case TABLE -> TableCommand.read(in);
      default -> throw in.unknown("command " + tag);
    };
  }

  private static Count reversible(WireReader in) {
    List<Long> windows = in.list(Long.BYTES, in::i64);
    List<Long> bases = in.list(Long.BYTES, in::i64);
    if (!(command(in) instanceof Count count) || count.messages().size() != bases.size()) {
      throw in.damaged("reversible windows precede a command that does not count their messages");
    }
    List<WindowedMessage> messages = new ArrayList<>(bases.size());
    for (WindowedMessage message : count.messages()) {
      messages.add(message.withBasis(bases.get(messages.size())));
    }
    return new Count(count.catalogVersion(), messages, windows);
  }

  private static WindowedMessage message(WireReader in, List<WindowShape> shapes) {
    String client = in.text();
    String id = in.text();
    WindowedMessage.Origin origin = ORIGINS[in.varintIn(0, ORIGINS.length - 1)];
    long bodyHash = in.i64();
    long receivedAt = in.signed();
    long time = receivedAt - in.signed();
    return new WindowedMessage(
        client, id, origin, bodyHash, receivedAt, time, in.list(1, () -> access(in, shapes)));
  }

  static WindowAccess access(WireReader in, List<WindowShape> shapes) {
    int number = in.varintIn(0, shapes.size());
    if (number == shapes.size()) {
      shapes.add(WindowShape.fromBytes(in.bytes()));
    }
    WindowAccess access =
        new WindowAccess(shapes.get(number), in.i64(), in.i64(), in.signed(), in.bytesOrNull());
    return access.window().hasTime() ? access.at(in.i64()) : access;
  }

  /**
   * Joins entries that count, uncount and keep messages, and encodes their outcomes.
   *
   * @param tablesChangedAt returns the index of the last change of live tables, which rules read
   *     from the replica of their own node
   */
  record Sharing(LongSupplier tablesChangedAt) implements EntrySharing {

    @Override
    public byte[] join(List<byte[]> parts) {
      WireWriter out = new WireWriter(parts.stream().mapToInt(part -> part.length).sum());
      out.varint(parts.stream().mapToLong(part -> new WireReader(part).varint()).sum());
      for (byte[] part : parts) {
        WireReader in = new WireReader(part);
        var _ = in.varint();
        out.raw(part, part.length - in.remaining(), in.remaining());
      }
      return out.toByteArray();
    }

    @Override
    public List<Object> split(List<byte[]> parts, Object result) {
      List<FactsOutcome> outcomes = ((FactsMachine.Applied) result).outcomes();
      List<Object> results = new ArrayList<>(parts.size());
      int from = 0;
      for (byte[] part : parts) {
        int to = from + (int) new WireReader(part).varint();
        results.add(new FactsMachine.Applied(outcomes.subList(from, to)));
        from = to;
      }
      return results;
    }

    @Override
    public byte[] encode(Object result) {
      List<FactsOutcome> outcomes = ((FactsMachine.Applied) result).outcomes();
      WireWriter out = new WireWriter(256);
      out.varint(outcomes.size());
      for (FactsOutcome outcome : outcomes) {
        if (outcome instanceof FactsOutcome.CountedWithoutValues) {
          // The sender takes the outcome as unknown.
          throw new IllegalStateException(
              "the values of the windows are too large for one answer; send smaller batches to"
                  + " this coordinator until it is upgraded");
        }
        out.flag(outcome instanceof FactsOutcome.Counted);
        if (outcome instanceof FactsOutcome.Counted(List<WindowValues> messages)) {
          out.varint(messages.size());
          messages.forEach(values -> values.write(out));
        }
      }
      return out.toByteArray();
    }

    @Override
    public Object decode(byte[] result) {
      WireReader in = new WireReader(result);
      return new FactsMachine.Applied(in.list(1, () -> outcome(in)));
    }

    private static FactsOutcome outcome(WireReader in) {
      return in.flag()
          ? new FactsOutcome.Counted(in.list(1, () -> WindowValues.read(in)))
          : new FactsOutcome.Done();
    }

    @Override
    public long requiredIndex() {
      return tablesChangedAt.getAsLong();
    }
  }
}
