package io.distric.protocol;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.Connections;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.ExpressionReader;
import io.distric.dsl.read.ReadLimits;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.task.FailIf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings {@code fail_if} of the connections, as values in the state of each partition. These
 * {@link CatalogValues} are texts of expressions.
 */
public final class ConnectionConditions {
  static final String PREFIX = "fail-if/";

  /** The printed text can have more brackets than the checked source. */
  private static final ReadLimits LIMITS = new ReadLimits(256, 10_000, 1);

  private ConnectionConditions() {}

  /** Returns the key of the value of a connection. */
  public static String key(String connection) {
    return PREFIX + connection;
  }

  /** Returns the values for a checked model, by their keys. */
  public static Map<String, byte[]> of(Model model) {
    Map<String, byte[]> values = new TreeMap<>();
    Connections connections = new Connections(model);
    for (Configured each : model.connections()) {
      connections
          .failIf(each)
          .map(ExpressionPrinter::print)
          .ifPresent(text -> values.put(key(each.name()), text.getBytes(StandardCharsets.UTF_8)));
    }
    return values;
  }

  /** Returns the cases in a stored value. */
  public static List<FailIf> read(byte[] value) {
    String text = new String(value, StandardCharsets.UTF_8);
    return FailIf.of(
        new ExpressionReader(LIMITS)
            .read(text, new Diagnostics(FailIf.OPTION, 1))
            .orElseThrow(
                () -> new IllegalStateException("a stored fail_if is no expression: " + text)));
  }
}
