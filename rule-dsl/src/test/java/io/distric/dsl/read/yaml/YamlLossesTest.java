package io.distric.dsl.read.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the cases, {@code ~} begins a further line of the value. */
final class YamlLossesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '§',
      textBlock =
          """
          channel: #payments                                ; drops '#payments'
          text: 😀 Ticket #4711 needs a review              ; drops '#4711 needs a review'
          v: {expr: "a > 1~// guests~and b"}                ; hides the lines below
          v:~expr: >-~  a > 1~  # guests~  and b            ; hides the lines below
          v:~expr: >~  a == "#x" // big~  and b             ; hides the lines below
          v:~expr: a > 1 // big~  and b                     ; hides the lines below
          decision: >~deny                                  ; adds a line break
          url: |~https://example.com/${id}                  ; adds a line break
          v: {text: Hello, world}                           ; has no value
          v: {name}                                         ; has no value
          v: { name }                                       ; has no value
          v: {expr: ! paid}                                 ; drops the !
          v: &more text                                     ; drops &more
          v: "\\bword"                                      ; backspace
          v:~- a~  - b                                      ; joins these elements
          v: 0x1F                                           ; is read as the number 31
          """)
  void shouldRefuseYamlThatLosesText(String field, String message) {
    for (String lineEnd : List.of("\n", "\r\n")) {
      List<Diagnostic> found = Mistakes.asErrors(read(field, lineEnd));

      assertEquals(1, found.size(), found::toString);
      assertEquals(Severity.ERROR, found.getFirst().severity());
      assertTrue(found.getFirst().message().contains(message), found::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "channel: '#payments' #comment",
        "text: Ticket # a comment",
        "text: C#4 a - b",
        "v:",
        "v: # nothing",
        "'v': # nothing",
        "v: {a: , b: null}",
        "v:~-~- a",
        "v: #comment~a: 1",
        "v:~expr: |~  a > 1~  # guests~  and b",
        "v:~expr: >-~  a == \"#x\"~  and b // last",
        "v:~expr: >~  a == 'http://x'~  and b",
        "v: {expr: 'a == ''#''~and b'}",
        "decision: >-~deny",
        "decision: >+~deny",
        "text: >~Dear customer, #1",
        "v: |~one~two",
        "v: '\\bword'"
      })
  void shouldAcceptYamlThatSaysWhatItSeems(String field) {
    assertEquals(List.of(), read(field, "\n"));
  }

  private static List<Diagnostic> read(String field, String lineEnd) {
    String text =
        """
        rules:
          - id: r
            actions:
              - reply:
                  %s
        """
            .formatted(field.replace("~", "\n            "))
            .replace("\n", lineEnd);
    return new SourceReader().read(new SourceText("a.yaml", text)).diagnostics();
  }
}
