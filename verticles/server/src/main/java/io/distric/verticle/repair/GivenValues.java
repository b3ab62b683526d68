package io.distric.verticle.repair;

import io.distric.command.MoveOptions;
import io.distric.verticle.refusal.RefusedException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks the values that a request gives to the loops of moved instances, as {@code carry}. */
public final class GivenValues {

  /** The name of the parameter. */
  public static final String CARRY = "carry";

  private static final int COUNT_MAX = 20;

  /** For all names and expressions. Even encoded, they fit into the first line of a request. */
  private static final int BYTES_MAX = 1000;

  private static final Pattern NAME = Pattern.compile("[^\\s.=]+\\.[^\\s=]+");

  private GivenValues() {}

  /** Reads query parameters of the form {@code LOOP.NAME=EXPRESSION}. */
  public static SortedMap<String, String> parse(List<String> pairs) {
    SortedMap<String, String> values = new TreeMap<>();
    for (String pair : pairs) {
      int sign = pair.indexOf('=');
      String name = (sign < 0 ? pair : pair.substring(0, sign)).strip();
      if (values.put(name, sign < 0 ? "" : pair.substring(sign + 1)) != null) {
        throw refusal("carry gives '%s' twice; give it once".formatted(name));
      }
    }
    return checked(values);
  }

  /** Returns its argument, or refuses it. The engine reads the expressions. */
  public static SortedMap<String, String> checked(SortedMap<String, String> values) {
    int bytes =
        values.entrySet().stream()
            .mapToInt(it -> (it.getKey() + it.getValue()).getBytes(StandardCharsets.UTF_8).length)
            .sum();
    if (values.size() > COUNT_MAX || bytes > BYTES_MAX) {
      throw refusal(
          "carry can give at most %d values with %d bytes in all, but gives %d with %d bytes"
              .formatted(COUNT_MAX, BYTES_MAX, values.size(), bytes));
    }
    values.forEach(
        (name, expression) -> {
          if (!NAME.matcher(name).matches() || expression.isBlank()) {
            throw refusal(
                "carry needs a name LOOP.NAME and an expression, as in rounds.balance=input.balance; correct '%s'"
                    .formatted(name));
          }
        });
    return values;
  }

  private static RefusedException refusal(String message) {
    return RefusedException.badParameter(message, CARRY);
  }

  /** Returns the words for an audit record. It has no expressions, since these can contain data. */
  public static String forAudit(MoveOptions options) {
    return options.carry().isEmpty()
        ? ""
        : ", with given values for " + String.join(", ", options.carry().keySet());
  }
}
