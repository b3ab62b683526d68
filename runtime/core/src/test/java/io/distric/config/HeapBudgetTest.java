package io.distric.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class HeapBudgetTest {

  private static final Pattern ROW = Pattern.compile("\\| (?:`([\\w.]+)`|–) \\| (\\d+%) \\|");

  @Test
  void shouldLeaveASixthOfTheHeapFree() throws IllegalAccessException {
    int sum = budget().stream().mapToInt(it -> Integer.parseInt(it.replace("%", ""))).sum();

    assertTrue(sum <= 83, "the shares add up to " + sum);
  }

  @Test
  void shouldHaveTheSharesOfTheSettingsAndOfTheManual() throws IOException, IllegalAccessException {
    // given
    String manual = Files.readString(Path.of("../../docs/reference/memory.md"));

    // when
    List<MatchResult> rows = ROW.matcher(manual).results().toList();

    // then
    Map<String, String> documented = new TreeMap<>();
    rows.stream()
        .filter(row -> row.group(1) != null)
        .forEach(row -> documented.put(row.group(1), row.group(2)));
    assertEquals(settings(), documented);
    assertEquals(budget(), rows.stream().map(row -> row.group(2)).sorted().toList());
  }

  private static List<String> budget() throws IllegalAccessException {
    List<String> shares = new ArrayList<>();
    for (Field field : HeapBudget.class.getDeclaredFields()) {
      if (field.getType() == String.class) {
        shares.add(String.valueOf(field.get(null)));
      }
    }
    return shares.stream().sorted().toList();
  }

  /** Returns the settings whose default is a share of the heap. */
  private static Map<String, String> settings() {
    Map<String, String> shares = new TreeMap<>();
    for (RecordComponent section : ConfigKeys.sections()) {
      for (RecordComponent key : section.getType().getRecordComponents()) {
        if (key.getType() == MemorySize.class) {
          shares.put(
              section.getName() + "." + key.getName(), key.getAnnotation(Default.class).value());
        }
      }
    }
    shares.values().removeIf(value -> !value.endsWith("%"));
    return shares;
  }
}
