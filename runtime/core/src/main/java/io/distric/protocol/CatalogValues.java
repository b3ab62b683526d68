package io.distric.protocol;

import io.distric.command.Command;
import io.distric.dsl.ast.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parts of the catalog that a leader copies into the values of its partition, because the
 * engine cannot read the catalog.
 */
public final class CatalogValues {

  private static final List<String> PREFIXES =
      List.of(ConnectionConditions.PREFIX, OnceTimes.PREFIX);

  private CatalogValues() {}

  /** Returns the values for a checked model, by their keys. */
  public static Map<String, byte[]> of(Model model) {
    Map<String, byte[]> values = new TreeMap<>(ConnectionConditions.of(model));
    values.putAll(OnceTimes.of(model));
    return values;
  }

  /** Returns the commands that bring the stored values in line with the wanted ones. */
  public static List<Command> changes(
      Map<String, byte[]> wanted, SortedMap<String, byte[]> stored) {
    List<Command> changes = new ArrayList<>();
    for (String prefix : PREFIXES) {
      stored.tailMap(prefix).keySet().stream()
          .takeWhile(key -> key.startsWith(prefix))
          .filter(key -> !wanted.containsKey(key))
          .forEach(key -> changes.add(new Command.SetValue(key, null, null)));
    }
    wanted.forEach(
        (key, text) -> {
          if (!Arrays.equals(text, stored.get(key))) {
            changes.add(new Command.SetValue(key, text, null));
          }
        });
    return changes;
  }
}
