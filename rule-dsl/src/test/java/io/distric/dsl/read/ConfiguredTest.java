package io.distric.dsl.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.diff.ModelDiff;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfiguredTest {

  private static final String FORMATTED =
      """
      table blocked key card, country live

      // Payments.
      endpoint checkout "From the provider" {
        verify stripe(secret("hook"))
        id id
      }

      connection payments {
        url "https://pay.example"
        // Rotated each month.
        auth bearer(secret("token"))
        headers { "X-Shop": "a" }
        timeout 5s
      }

      window per_card {
        on Payment
        key [card, country]
        where amount > 10
        over 1h
        // In euros.
        sum spent: amount
        sum fees: amount * 0.01
        distinct countries: country
      }

      rule r {
        when type == "shipped"
        signal shop.order.shipped { tracking: tracking } with { key: order_id, keep: 1h }
        signal order."payment.done" with { key: id }
        signal "order-v2".paid with { key: id }
        add risk -5
        reply { decision: "deny", risk: risk }
      }
      """;

  @Test
  void formatterKeepsFormattedText() {
    assertEquals(FORMATTED, LanguagePrinter.print(read("a.distric", FORMATTED)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.yaml", "a.json"})
  void otherFormsHaveTheSameMeaningAndComments(String file) {
    Model model = read("a.distric", FORMATTED);
    Model converted = read(file, FileFormat.ofFile(file).orElseThrow().print(model));
    assertEquals(List.of(), ModelDiff.of(model, converted));
    assertEquals(FORMATTED, LanguagePrinter.print(converted));
  }

  @Test
  void declarationsAndSettingsCanShareOneLine() {
    Model model =
        read(
            "a.distric",
            "window a { over 1h key card, ip max top: n } window b { key id over 1d }"
                + " rule r { when a.count > 5 add risk 50 signal w.s with { key: k } stop }");
    assertEquals(List.of(3, 2), model.windows().stream().map(w -> w.settings().size()).toList());
    var signal = (Effect.Signal) model.rules().getFirst().effects().get(1);
    assertEquals(List.of("w", "s"), List.of(signal.workflow(), signal.name()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "endpoint",
        "connection",
        "decision",
        "window",
        "live",
        "signal",
        "reply",
        "add",
        "fail"
      })
  void keywordsRemainValidAsNames(String word) {
    String text =
        """
        schema W match W > 1 key W {
          W: int
        }

        table W key W rows [
          {W: 1},
        ]

        rule W {
          on W
          when W == W.W
          set W = W
          run W { W: W }
        }

        workflow W {
          task W: W.W
          task b: W after W
        }

        schedule W "0 * * * *" zone "UTC" run W

        test "t" {
          given W { W: 1 }
          expect match W
          expect run W
        }
        """
            .replace("W", word);
    assertEquals(
        text.replaceAll("\\s", ""),
        LanguagePrinter.print(read("a.distric", text)).replaceAll("\\s", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          window w { ovr 1h }           | 'ovr' is not a clause of a window
          window w { sum amount }       | 'sum' needs a name for its result
          window w { over a: 1h }       | 'over' has no name
          endpoint e { id a  id b }     | the endpoint already has 'id'
          table t from "a" key k live   | a live table has no file
          rule r { signal shipped }     | 'signal' needs a workflow and a name
          windw w { over 1h }           | 'windw' is not the beginning of a declaration
          """)
  void errorsNameTheirCause(String text, String message) {
    ReadResult result = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(message), result.diagnostics().stream().map(Diagnostic::message).toList());
  }

  private static Model read(String file, String text) {
    ReadResult result = new SourceReader().read(new SourceText(file, text));
    assertEquals(List.of(), result.diagnostics(), text);
    return result.model();
  }
}
