package io.distric.dsl.match.message;

import io.distric.dsl.ast.Sender;
import io.distric.dsl.decimal.Decimal128;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.value.JsonScanner;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.Utf8;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of the fields that rules read, each in a numbered slot. Numbers are stored as longs
 * and texts as ranges of UTF-8; a {@link Value} is created only when it is needed. Compiled rules
 * read this class. Confined to one thread.
 */
public final class MessageSlots {

  public static final byte MISSING = 0;
  public static final byte NULL = 1;
  static final byte FALSE = 2;
  static final byte TRUE = 3;
  public static final byte NUMBER = 4;

  /** A text that is a range of the message. */
  public static final byte TEXT = 5;

  /** A text in a separate buffer, because it had escapes or a rule has set it. */
  public static final byte OWN_TEXT = 6;

  /**
   * A value that is only in {@link #values}: a number with more than 18 digits, or a list, object,
   * timestamp or duration that a rule has set.
   */
  public static final byte VALUE = 7;

  /** A list or object that is a range of the message. */
  public static final byte RAW = 8;

  private static final long EXACT_BELOW = 1_000_000_000_000_000L;

  /** Number of cells for each slot. The cells of a slot are adjacent for locality. */
  private static final int STRIDE = 3;

  /** The kind in the lower half, and the decimal places of a number in the upper half. */
  private static final int KIND = 0;

  /** The digits of a short number (at most 18), or the start (upper half) and end of a text. */
  private static final int DATA = 1;

  /**
   * The nearest double of a number, or NaN for other values. Different numbers with at most 15
   * digits have different doubles in the same order.
   */
  private static final int NEAREST = 2;

  private static final long NO_NUMBER = Double.doubleToRawLongBits(Double.NaN);

  private final long[] cells;
  private final @Nullable Value[] values;

  /** The slots that have got a value, so that {@link #begin} resets only these. */
  private final FilledSlots filled;

  private final MessageBudget budget = new MessageBudget();
  private boolean inexact;
  private boolean doubted;

  /** Whether a slot has lost its value, so that it is missing but registered. */
  private boolean hasRemoved;

  private @Nullable Value[] lets = new Value[8];
  private byte[] bytes = {};
  private byte[] own = new byte[256];
  private int ownLength;
  private long now;
  private @Nullable Value nowValue;
  private Sender sender = Sender.UNKNOWN;

  /** The content of the filled slots, directly after a message was read. Immutable. */
  public static final class Copy {

    /** Estimated memory for the objects and arrays of a copy, and for a long number. */
    private static final int OBJECT_BYTES = 192;

    /** For each filled slot, its number and then its cells. */
    private final long[] rows;

    private final List<Value> longNumbers;
    private final byte[] own;
    private final boolean inexact;
    private final Sender sender;

    private Copy(MessageSlots from) {
      FilledSlots filled = from.filled;
      int count = filled.numbers() + filled.others();
      List<Value> numbers = from.inexact ? new ArrayList<>() : List.of();
      rows = new long[count * (1 + STRIDE)];
      for (int i = 0; i < count; i++) {
        int slot = i < filled.numbers() ? filled.number(i) : filled.other(i - filled.numbers());
        rows[i * (1 + STRIDE)] = slot;
        System.arraycopy(from.cells, slot * STRIDE, rows, i * (1 + STRIDE) + 1, STRIDE);
        if (from.kind(slot) == VALUE) {
          numbers.add(from.value(slot));
        }
      }
      longNumbers = numbers;
      own = Arrays.copyOf(from.own, from.ownLength);
      inexact = from.inexact;
      sender = from.sender;
    }

    /** Returns an estimate of the memory. */
    public int bytes() {
      return OBJECT_BYTES * (1 + longNumbers.size()) + Long.BYTES * rows.length + own.length;
    }
  }

  public MessageSlots(int size) {
    cells = new long[size * STRIDE];
    values = new Value[size];
    filled = new FilledSlots(size);
    for (int slot = 0; slot < size; slot++) {
      forget(slot);
    }
  }

  /** Starts a new message. Its time is in milliseconds since the epoch. */
  public void begin(byte[] source, long time) {
    bytes = source;
    now = time;
    nowValue = null;
    sender = Sender.UNKNOWN;
    ownLength = 0;
    inexact = false;
    doubted = false;
    hasRemoved = false;
    for (int i = 0; i < filled.numbers(); i++) {
      forget(filled.number(i));
    }
    for (int i = 0; i < filled.others(); i++) {
      forget(filled.other(i));
    }
    filled.clear();
  }

  /** Copies the content. No rule may have changed it. */
  public Copy copy() {
    return new Copy(this);
  }

  /** Fills the slots from a copy. Call it after {@link #begin} with the same message. */
  public void restore(Copy copy) {
    int longNumbers = 0;
    for (int row = 0; row < copy.rows.length; row += 1 + STRIDE) {
      int slot = (int) copy.rows[row];
      System.arraycopy(copy.rows, row + 1, cells, slot * STRIDE, STRIDE);
      if (kind(slot) == NUMBER) {
        filled.addNumber(slot);
      } else {
        filled.addOther(slot);
      }
      if (kind(slot) == VALUE) {
        values[slot] = copy.longNumbers.get(longNumbers++);
      }
    }
    ownLength = copy.own.length;
    if (own.length < ownLength) {
      own = new byte[ownLength];
    }
    System.arraycopy(copy.own, 0, own, 0, ownLength);
    inexact = copy.inexact;
    sender = copy.sender;
  }

  public MessageBudget budget() {
    return budget;
  }

  /** Returns false only if a slot has neither a list nor an object. */
  public boolean mayBeNested(int slot) {
    return kind(slot) == RAW || kind(slot) == VALUE;
  }

  /** Notes that a decision, a model or an option has got a value that it cannot use. */
  public void doubt() {
    doubted = true;
  }

  public boolean isDoubted() {
    return doubted;
  }

  public Sender sender() {
    return sender;
  }

  public void setSender(Sender from) {
    sender = from;
  }

  private void forget(int slot) {
    cells[slot * STRIDE + KIND] = MISSING;
    cells[slot * STRIDE + NEAREST] = NO_NUMBER;
    values[slot] = null;
  }

  /** Registers a slot that is about to get a value other than a number. */
  private void fill(int slot) {
    if (isNew(slot)) {
      filled.addOther(slot);
    }
  }

  /** Whether a slot is not registered. Slots that a rule has removed are registered. */
  private boolean isNew(int slot) {
    return kind(slot) == MISSING && !(hasRemoved && filled.has(slot));
  }

  /** Returns the slots that can have a value. All others are missing. */
  public FilledSlots filled() {
    return filled;
  }

  public byte kind(int slot) {
    return (byte) cells[slot * STRIDE + KIND];
  }

  /** Returns the nearest double of a number; NaN if the slot holds no number. */
  public double number(int slot) {
    return Double.longBitsToDouble(cells[slot * STRIDE + NEAREST]);
  }

  /** Whether a number of the message has too many digits to be compared as a double. */
  public boolean isInexact() {
    return inexact;
  }

  /** Whether a slot holds a number that can be compared exactly as a double. */
  public boolean isExactNumber(int slot) {
    return kind(slot) == NUMBER && isExact(cells[slot * STRIDE + DATA], places(slot));
  }

  private static boolean isExact(long digits, int scale) {
    return digits < EXACT_BELOW && digits > -EXACT_BELOW && scale <= Decimals.SCALE_EXACT;
  }

  /** Returns the digits of a short number without trailing zeros. */
  long digits(int slot) {
    shorten(slot);
    return cells[slot * STRIDE + DATA];
  }

  /** Returns the decimal places of a short number without trailing zeros. */
  int scale(int slot) {
    shorten(slot);
    return places(slot);
  }

  private int places(int slot) {
    return (int) (cells[slot * STRIDE + KIND] >> 32);
  }

  public boolean isText(int slot) {
    return kind(slot) == TEXT || kind(slot) == OWN_TEXT;
  }

  /** Returns the array that contains a text. */
  public byte[] source(int slot) {
    return kind(slot) == TEXT ? bytes : own;
  }

  public int from(int slot) {
    return (int) (cells[slot * STRIDE + DATA] >>> 32);
  }

  public int to(int slot) {
    return (int) cells[slot * STRIDE + DATA];
  }

  public void setKind(int slot, byte kind) {
    if (kind != MISSING) {
      fill(slot);
    }
    cells[slot * STRIDE + KIND] = kind;
  }

  /** Sets a number with at most 18 digits. */
  public void setNumber(int slot, long digits, int scale) {
    if (isNew(slot)) {
      filled.addNumber(slot);
    }
    put(slot, digits, scale);
    if (isExact(digits, scale)) {
      setNearest(slot, Decimals.nearest(digits, scale));
    } else {
      setNearest(slot, BigDecimal.valueOf(digits, scale).doubleValue());
      shorten(slot);
      inexact |= !isExactNumber(slot);
    }
  }

  private void put(int slot, long digits, int scale) {
    cells[slot * STRIDE + KIND] = (long) scale << 32 | NUMBER;
    cells[slot * STRIDE + DATA] = digits;
  }

  private void setNearest(int slot, double number) {
    cells[slot * STRIDE + NEAREST] = Double.doubleToRawLongBits(number);
  }

  /**
   * Removes trailing zeros, so that equal numbers have equal digits. This is done on demand,
   * because most numbers are only compared as doubles.
   */
  private void shorten(int slot) {
    long rest = cells[slot * STRIDE + DATA];
    int places = places(slot);
    while (places > 0 && rest % 10 == 0) {
      rest /= 10;
      places--;
    }
    put(slot, rest, places);
  }

  void setNumber(int slot, BigDecimal number) {
    if (Decimals.isShort(number)) {
      int scale = Math.max(0, number.scale());
      setNumber(slot, number.movePointRight(scale).longValue(), scale);
    } else {
      setNumber(slot, new Value.Num(number));
    }
  }

  private void setNumber(int slot, Value.Num number) {
    if (Decimals.isShort(number.value())) {
      setNumber(slot, number.value());
    } else {
      setKind(slot, VALUE);
      setNearest(slot, Decimal128.toDouble(number.value()));
      inexact = true;
    }
    values[slot] = number;
  }

  /** Sets the text that a scanner has just read. */
  void setText(int slot, JsonScanner scanner) {
    if (scanner.isEscaped()) {
      setOwnText(slot, scanner.contentBytes(), scanner.contentFrom(), scanner.contentTo());
    } else {
      setText(slot, scanner.textFrom(), scanner.textTo());
    }
  }

  /** Sets a text without escapes that is a range of the message. */
  void setText(int slot, int from, int to) {
    fill(slot);
    setRange(slot, TEXT, from, to);
  }

  /** Sets a list or object that is a range of the message. */
  void setRaw(int slot, int from, int to) {
    fill(slot);
    setRange(slot, RAW, from, to);
  }

  private void setRange(int slot, byte kind, int from, int to) {
    cells[slot * STRIDE + KIND] = kind;
    cells[slot * STRIDE + DATA] = (long) from << 32 | to;
  }

  /** Sets the value that a rule has assigned. */
  public void set(int slot, Value value) {
    hasRemoved |= value instanceof Value.Missing && kind(slot) != MISSING;
    cells[slot * STRIDE + NEAREST] = NO_NUMBER;
    values[slot] = null;
    switch (value) {
      case Value.Missing _ -> setKind(slot, MISSING);
      case Value.Null _ -> setKind(slot, NULL);
      case Value.Bool bool -> setKind(slot, bool.value() ? TRUE : FALSE);
      case Value.Num number -> setNumber(slot, number);
      case Value.Text text -> {
        byte[] utf8 = text.value().getBytes(StandardCharsets.UTF_8);
        setOwnText(slot, utf8, 0, utf8.length);
      }
      case Value.Items _, Value.Fields _, Value.Time _, Value.Length _ -> {
        setKind(slot, VALUE);
        values[slot] = value;
      }
    }
  }

  private void setOwnText(int slot, byte[] content, int from, int to) {
    int length = to - from;
    if (own.length - ownLength < length) {
      own = Arrays.copyOf(own, Math.max(own.length * 2, ownLength + length));
    }
    System.arraycopy(content, from, own, ownLength, length);
    fill(slot);
    setRange(slot, OWN_TEXT, ownLength, ownLength + length);
    ownLength += length;
  }

  public Value value(int slot) {
    Value known = values[slot];
    if (known != null) {
      return known;
    }
    if (kind(slot) == MISSING) {
      // Not cached, because missing slots are not registered and therefore not reset.
      return Value.Missing.MISSING;
    }
    Value made = make(slot);
    values[slot] = made;
    return made;
  }

  private Value make(int slot) {
    return switch (kind(slot)) {
      case NULL -> Value.Null.NULL;
      case FALSE -> Value.Bool.FALSE;
      case TRUE -> Value.Bool.TRUE;
      case NUMBER -> new Value.Num(BigDecimal.valueOf(digits(slot), scale(slot)));
      case TEXT, OWN_TEXT -> new Value.Text(string(slot));
      case RAW -> LazyJson.copyOf(bytes, from(slot), to(slot) - from(slot));
      default ->
          throw new IllegalStateException(
              "internal error: field number " + slot + " lost its value");
    };
  }

  public void write(int slot, JsonWriter writer) {
    switch (kind(slot)) {
      case NUMBER -> writer.number(digits(slot), scale(slot));
      case TEXT, OWN_TEXT -> writer.text(source(slot), from(slot), to(slot));
      default -> writer.value(value(slot));
    }
  }

  public String string(int slot) {
    int from = from(slot);
    return new String(source(slot), from, to(slot) - from, StandardCharsets.UTF_8);
  }

  public long nowMillis() {
    return now;
  }

  /** Changes {@link #now}, for the expressions of a window with another time. */
  public void setNow(long time) {
    now = time;
    nowValue = null;
  }

  /** Returns the time of the message, which is the value of {@code now()} in rules. */
  public Value now() {
    Value known = nowValue;
    if (known == null) {
      known = new Value.Time(Instant.ofEpochMilli(now));
      nowValue = known;
    }
    return known;
  }

  /** Resets the variables of {@code let} before a rule is evaluated. */
  public void beginLets(int count) {
    if (lets.length < count) {
      lets = new Value[count];
    }
    Arrays.fill(lets, 0, count, null);
  }

  /** Frees the values of all {@code let} variables. */
  public void releaseLets() {
    Arrays.fill(lets, null);
  }

  /** Returns the value of a {@code let} variable, or null if it was not computed yet. */
  public @Nullable Value let(int position) {
    return lets[position];
  }

  /** Stores the value of a {@code let} variable. */
  public Value let(int position, Value value) {
    budget.hold();
    lets[position] = value;
    return value;
  }

  public boolean textEquals(int slot, byte[] text) {
    return Utf8.equal(source(slot), from(slot), to(slot), text);
  }
}
