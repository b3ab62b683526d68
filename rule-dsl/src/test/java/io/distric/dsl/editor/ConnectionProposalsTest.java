package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.editor.assist.Completer;
import io.distric.dsl.editor.assist.Hovers;
import io.distric.dsl.editor.assist.Proposal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectionProposalsTest {

  private static final String URI = "file:///a.distric";
  private static final String TEXT =
      """
      connection bank { url "https://a" auth bearer(secret("s")) }
      workflow w {
        task a: http.get { connection: "bank", "path": "/" }
        task b: http.get { connection: input.to == "bank" ? "bank" : "other", path: "/" }
      }
      test "t" { given { a: 1 } mock bank => {} }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          connection c { auth                                | oauth2
          connection c { auth bearer(                        | secret
          workflow v { task a: http.post { connection:       | bank
          workflow v { task a: acme.sign { headers: { key:   | secret
          """)
  void shouldPropose(String begun, String label) {
    String text = TEXT + begun + " ";

    List<Proposal> found =
        Completer.complete(workspace(text), URI, text.length(), Set.of()).proposals();

    assertTrue(found.stream().anyMatch(it -> it.label().equals(label)), found::toString);
  }

  @ParameterizedTest
  @CsvSource({"earer, Authorization", "ecret, secrets.dir"})
  void shouldExplainFunctions(String word, String part) {
    String text = Hovers.at(workspace(TEXT), URI, TEXT.indexOf(word)).orElseThrow().markdown();

    assertTrue(text.contains(part), text);
  }

  private static Workspace workspace(String text) {
    return new Workspace(Map.of(URI, new Document(text)), Map.of(), List.of());
  }
}
