package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.editor.assist.Completer;
import io.distric.dsl.editor.assist.Proposal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the support of editors for windows and live tables. */
final class WindowNamesTest {

  private static final String URI = "file:///a.distric";
  private static final String DECLARED =
      """
      schema Pay { card: string, amount: decimal, per_card: string }
      window per_card { on Pay  key card  over 1h  sum spent: amount }
      table blocked key card live
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule r { on Pay  when per_card.",
        "rule r { when per_card[user].",
        "test \"t\" { expect per_card."
      })
  void shouldProposeTheValuesOfAWindow(String text) {
    String whole = DECLARED + text;
    List<Proposal> proposals =
        Completer.complete(workspace(whole), URI, whole.length(), Set.of("a.b")).proposals();
    assertEquals(
        List.of("count", "spent", "count_before", "now", "spent_before"),
        proposals.stream().map(Proposal::label).toList());
  }

  @Test
  void shouldProposeWindowsAfterUncount() {
    String whole = DECLARED + "rule r { on Pay  uncount ";
    List<Proposal> proposals =
        Completer.complete(workspace(whole), URI, whole.length(), Set.of()).proposals();
    assertEquals(List.of("per_card"), proposals.stream().map(Proposal::label).toList());
  }

  private static Workspace workspace(String text) {
    return new Workspace(Map.of(URI, new Document(text)), Map.of(), List.of());
  }
}
