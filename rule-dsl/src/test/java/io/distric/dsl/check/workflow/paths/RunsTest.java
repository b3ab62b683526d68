package io.distric.dsl.check.workflow.paths;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RunsTest {

  @Test
  void shouldAgreeWithTruthTables() {
    // given: each bit of a table stands for one combination of six choices
    Runs.Choices choices = new Runs.Choices();
    Map<Long, Runs> byTable = new HashMap<>(Map.of(0L, choices.none()));
    List<Long> tables = new ArrayList<>();
    for (int choice = 0; choice < 6; choice++) {
      tables.add(Long.divideUnsigned(-1, (1L << (1 << choice)) + 1));
      byTable.put(tables.getLast(), choices.all().some());
    }
    Random random = new Random(1);

    for (int i = 0; i < 3000; i++) {
      // when
      long a = tables.get(random.nextInt(tables.size()));
      long b = tables.get(random.nextInt(tables.size()));
      Runs one = Objects.requireNonNull(byTable.get(a));
      Runs other = Objects.requireNonNull(byTable.get(b));
      tables.add(List.of(a & b, a | b, a & ~b).get(i % 3));
      Runs result = List.of(one.and(other), one.or(other), one.without(other)).get(i % 3);

      // then
      assertEquals(byTable.computeIfAbsent(tables.getLast(), _ -> result), result);
      assertEquals(tables.getLast() == 0, result.isEmpty());
    }
  }
}
