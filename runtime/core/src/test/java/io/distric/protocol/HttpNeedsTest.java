package io.distric.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Options;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HttpNeedsTest {

  private static final String WORKFLOW =
      """
      workflow main {
        task a: http.post { url: "https://a.example" }
        task b: http.post { url: "https://a.example" }
        foreach each: item in input.items { task job: http.post { url: "https://a.example" } }
        output { at: READ }
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.result.location                             | a
          (a.result ?? b.result).location               | a b
          (a.result ?? b.result)["location"]            | a b
          each.result[0].job.location                   | job
          each.result[input.n].job.location             | job
          map(each.result, x => x.job.location)         | job
          map(each.result, x => x.job)[0].location      | job
          map([a.result], x => x.body)[0].location      | ''
          map(each.result, x => x.job.headers.location) | ''
          a.result.body.job.location                    | ''
          [a.result, input.a.location]                  | ''
          """)
  void shouldFindTheTasksWhoseLocationIsRead(String read, String tasks) {
    // given
    SourceText text = new SourceText("a.distric", WORKFLOW.replace("READ", read));

    // when
    HttpNeeds needs = HttpNeeds.of(new SourceReader().read(text).model().workflows().getFirst());

    // then
    assertEquals(
        tasks,
        Stream.of("a", "b", "job")
            .filter(id -> !needs.of(id, "http.post", List.of(), Options.NONE).isEmpty())
            .collect(Collectors.joining(" ")));
  }
}
