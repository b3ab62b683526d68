package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.editor.assist.Completer;
import io.distric.dsl.editor.assist.Proposal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TestWordsTest {

  private static final String URI = "file:///a.distric";
  private static final String TEXT =
      """
      schedule nightly "0 2 * * *" run order { id: day }
      workflow order { input { id: string }  wait paid: signal("paid")  task ship: core.noop }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          test "t" { given                                 | schedule
          test "t" { given schedule                        | nightly
          test "t" { given workflow                        | order
          test "t" { given workflow order {                | id
          test "t" { given workflow order with {           | sender
          test "t" { given signal                          | order
          test "t" { given signal order.paid with {        | key
          test "t" { expect no                             | task
          test "t" { expect no task                        | order
          test "t" { expect task order.ship with {         | before
          test "t" { expect workflow order                 | cancelled
          test "t" { expect workflow order open with {     | times
          rule r { run order with {                        | cooldown
          rule r { run order with { batch: {               | quiet
          """)
  void shouldPropose(String begun, String label) {
    // given
    String text = TEXT + begun + " ";

    // when
    List<Proposal> found =
        Completer.complete(workspace(text), URI, text.length(), Set.of()).proposals();

    // then
    assertTrue(found.stream().anyMatch(it -> it.label().equals(label)), found::toString);
  }

  private static Workspace workspace(String text) {
    return new Workspace(Map.of(URI, new Document(text)), Map.of(), List.of());
  }
}
