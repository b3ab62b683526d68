package io.distric.dsl.window;

import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores a range as its two ends with a space between them. The texts of the ends have the order of
 * their values, and all numbers precede all addresses.
 */
public final class RangeKeys {

  private static final int DIGITS_MAX = 40;
  private static final BigDecimal LIMIT = BigDecimal.TEN.pow(DIGITS_MAX);
  private static final Pattern BOUND = Pattern.compile("-?[0-9]{1,40}(?:\\.[0-9]{1,40})?");
  private static final Pattern NUMBER =
      Pattern.compile("-?[0-9]{1,200}(?:\\.[0-9]{1,200})?(?:E[-+][0-9]{1,3})?");

  private static final String START = StoredKeys.MARK + "r";
  private static final String END =
      "(?:[MP][0-9]{3,}(?:\\.[0-9]+)?|" + SortableAddresses.PATTERN + ")";
  private static final Pattern STORED = Pattern.compile(START + END + " " + END);

  /** Follows the space, and precedes all characters that can continue an end. */
  private static final char AFTER_SPACE = '!';

  private RangeKeys() {}

  static String stored(String key) throws BadKeyException {
    List<String> ends = ends(key);
    String low = bound(ends.getFirst());
    String high = bound(ends.getLast());
    if (isAddress(low) != isAddress(high) || isVersion4(low) != isVersion4(high)) {
      throw new BadKeyException(
          "the range " + key + " has ends of different kinds",
          "write two numbers, two IPv4 addresses or two IPv6 addresses");
    }
    if (low.compareTo(high) > 0) {
      throw new BadKeyException(
          "the range " + key + " ends before it begins", "write the lower end first");
    }
    return START + low + " " + high;
  }

  private static List<String> ends(String key) throws BadKeyException {
    if (parsed(key) instanceof Value.Items(var ends)
        && ends.size() == 2
        && ends.getFirst() instanceof Value.Text(var low)
        && ends.getLast() instanceof Value.Text(var high)) {
      return List.of(low, high);
    }
    throw new BadKeyException("'" + key + "' is not a range", "give its lower and its upper end");
  }

  private static Value parsed(String key) {
    try {
      return Json.parse(key.getBytes(StandardCharsets.UTF_8));
    } catch (MalformedJson notAList) {
      return Value.Missing.MISSING;
    }
  }

  private static String bound(String text) throws BadKeyException {
    String sortable = sortable(text, BOUND);
    if (sortable == null) {
      throw new BadKeyException(
          "'" + text + "' cannot be the end of a range",
          "write an IP address, or a number with at most 40 digits on each side of the point");
    }
    return sortable;
  }

  private static @Nullable String sortable(String text, Pattern numbers) {
    if (!numbers.matcher(text).matches()) {
      Network address = SortableAddresses.parse(text);
      return address == null ? null : SortableAddresses.text(address);
    }
    BigDecimal number = new BigDecimal(text);
    if (number.abs().compareTo(LIMIT) >= 0) {
      return null;
    }
    return number.signum() < 0 ? "M" + digits(LIMIT.add(number)) : "P" + digits(number);
  }

  /** Two digits with the length of the whole part come first. */
  private static String digits(BigDecimal number) {
    String plain = number.stripTrailingZeros().toPlainString();
    int whole = plain.indexOf('.') < 0 ? plain.length() : plain.indexOf('.');
    return (whole < 10 ? "0" : "") + whole + plain;
  }

  private static boolean isAddress(String end) {
    return Character.isLowerCase(end.charAt(0));
  }

  private static boolean isVersion4(String end) {
    return isAddress(end) && address(end).isVersion4();
  }

  private static Network address(String end) {
    return SortableAddresses.read(end, 0, SortableAddresses.BITS);
  }

  /** Whether a stored key is that of a range. */
  public static boolean isRange(String stored) {
    return stored.startsWith(START) && STORED.matcher(stored).matches();
  }

  static String written(String stored) {
    return "[\"" + writtenEnd(low(stored)) + "\",\"" + writtenEnd(high(stored)) + "\"]";
  }

  private static String writtenEnd(String end) {
    if (isAddress(end)) {
      return SortableAddresses.written(address(end));
    }
    BigDecimal number = new BigDecimal(end.substring(3));
    return (end.charAt(0) == 'M' ? number.subtract(LIMIT) : number).toPlainString();
  }

  static Value find(OrderedRows rows, String value) {
    String wanted = sortable(value, NUMBER);
    if (wanted == null) {
      return Value.Missing.MISSING;
    }
    String key = rows.keyBefore(START + wanted + AFTER_SPACE);
    return key != null && reaches(key, wanted) ? rows.row(key) : Value.Missing.MISSING;
  }

  /**
   * Returns a neighbour of a range that overlaps it, or null. If ranges without overlaps get new
   * ones, and this finds nothing for each new one, then there is still no overlap.
   *
   * @param keyBefore see {@link OrderedRows#keyBefore}
   */
  public static @Nullable String overlapping(
      String stored, Function<String, @Nullable String> keyBefore) {
    String last = keyBefore.apply(START + high(stored) + AFTER_SPACE);
    String other = stored.equals(last) ? keyBefore.apply(stored) : last;
    return other != null && reaches(other, low(stored)) ? other : null;
  }

  /** Returns the refusal of two ranges, which are given as users write them. */
  public static BadKeyException overlap(String one, String other) {
    return new BadKeyException(
        "the ranges " + one + " and " + other + " overlap",
        "shorten or remove one of them; a range includes both of its ends");
  }

  private static boolean reaches(String stored, String end) {
    return isRange(stored) && high(stored).compareTo(end) >= 0;
  }

  private static String low(String stored) {
    return stored.substring(START.length(), stored.indexOf(' '));
  }

  private static String high(String stored) {
    return stored.substring(stored.indexOf(' ') + 1);
  }
}
