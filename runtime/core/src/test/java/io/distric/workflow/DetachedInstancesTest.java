package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finds the detached starts that a changed input reaches. */
final class DetachedInstancesTest {

  private static final String WORKFLOWS =
      """
      workflow main {
        input { a: int, b: int, c: int, d: list<int>, e: int, f: int = 1, note: string }
        task price: t.price { b: input.b }
        task mail: t.mail { note: input.note }
        workflow direct: account { x: input.a, f: input.f } after mail with { detached: true }
        workflow priced: account { x: price.result.x } after price with { detached: true }
        workflow chosen: account if input.c > 0 with { detached: true }
        foreach each: x in input.d { workflow listed: account { x: x } with { detached: true } }
        workflow inner: child { x: input.e }
      }
      workflow child { workflow nested: account { x: input.x } with { detached: true } }
      workflow account { wait paid: signal("paid") }
      """;

  private static final String INPUT = "{'a':1,'b':2,'c':3,'d':[4],'e':5,'f':1,'note':'n'}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'a':1  | 'a':9   | [direct]
          'b':2  | 'b':9   | [priced]
          'c':3  | 'c':9   | [chosen]
          [4]    | [9]     | [listed]
          'e':5  | 'e':9   | [nested]
          'n'    | 'other' | []
          'f':1, | ""      | []
          """)
  void shouldFollowTheChangedFields(String before, String after, String reached) {
    // given
    Map<String, Workflow> workflows = new LinkedHashMap<>();
    TestWorld.read(WORKFLOWS).forEach(it -> workflows.put(it.id(), it));
    List<Entry.Definition> definitions =
        workflows.keySet().stream().map(id -> new Entry.Definition(id, 1, new byte[0])).toList();

    // when
    Set<String> steps =
        DetachedInstances.reachedBy(
            definitions,
            it -> Objects.requireNonNull(workflows.get(it.workflow())),
            TestWorld.json(INPUT),
            TestWorld.json(INPUT.replace(before, after)));

    // then
    assertEquals(reached, steps.toString());
  }
}
