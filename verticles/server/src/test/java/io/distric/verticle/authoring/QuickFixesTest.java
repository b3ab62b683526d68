package io.distric.verticle.authoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.editor.QuickFixes;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class QuickFixesTest {

  private static final String NIGHTLY =
      """
      workflow close {
        input { day: string }
        steps {
          task book: books.close { day: input.day }
        }
      }
      """;

  /** The title of a fix, and a file with one error. */
  private static final List<Map.Entry<String, String>> CASES =
      List.of(
          Map.entry(
              "Add missed: \"each\"",
              "schedule nightly \"0 2 * * *\" run close { day: day }\n" + NIGHTLY),
          Map.entry(
              "Add days: \"both\"",
              """
              schedule monthly "0 2 1-7 * 1"
                run close { day: day } with { missed: "once" } // The first Monday.
              """
                  + NIGHTLY),
          Map.entry(
              "Write clock()",
              """
              workflow remind {
                steps {
                  wait pause: 3d
                  task note: books.note { at: now() }
                }
              }
              """),
          Map.entry(
              "Mark as intended",
              """
              workflow pay {
                steps {
                  wait review: approval("approved", "rejected") with { roles: ["finance"] }
                  task pay: bank.pay {}
                }
              }
              """),
          Map.entry(
              "Add undo {}",
              """
              workflow order {
                steps {
                  task charge: bank.charge undo { task refund: bank.refund }
                  task tell: chat.post { text: "paid" } on refusal {
                    continue
                  }
                  task ship: shop.ship on refusal {
                    fail lost: "sold_out"
                  }
                }
              }
              """),
          Map.entry(
              "Write raw(input.host)",
              """
              workflow call {
                input { host: string }
                steps {
                  task get: http.get { url: "https://${input.host}/users" }
                }
              }
              """),
          Map.entry(
              "Add priority 1",
              """
              message Payment { amount: int }
              rule deny {
                on Payment
                when amount > 1000
                reply { verdict: "deny" }
                stop
              }
              rule allow {
                on Payment
                when amount > 0
                reply { verdict: "allow" }
              }
              """),
          Map.entry(
              "Add defaults { auto_undo: true }",
              """
              workflow trip {
                defaults { timeout: 5s }
                task hotel: hotel.book {} undo { task free: hotel.cancel {} }
                task car: car.book {} after hotel
              }
              """));

  static Stream<Arguments> cases() {
    return CASES.stream()
        .flatMap(
            it ->
                Stream.of(FileFormat.values())
                    .map(format -> Arguments.of(it.getKey(), format, it.getValue())));
  }

  @ParameterizedTest(name = "{0} in {1}")
  @MethodSource("cases")
  void shouldMendTheErrorInEachFormat(String title, FileFormat format, String language) {
    // given
    String name = "rules" + format.ending();
    String text =
        format == FileFormat.DSL
            ? language
            : format.print(new SourceReader().read(new SourceText("a.distric", language)).model());
    List<Diagnostic> found = errors(name, text);
    assertEquals(1, found.stream().map(Diagnostic::code).distinct().count(), found::toString);

    // when
    List<QuickFixes.FixIt> fixes =
        QuickFixes.of(found.getFirst(), new SourceText(name, text), it -> errors(name, it));

    // then
    assertTrue(fixes.stream().anyMatch(it -> it.title().equals(title)), () -> text + found + fixes);
    for (QuickFixes.FixIt fix : fixes) {
      String mended = fix.edit().applyTo(text);
      assertEquals(List.of(), errors(name, mended), mended);
    }
  }

  private static List<Diagnostic> errors(String name, String text) {
    return CatalogCheck.of(
            Map.of(name, new SourceReader().read(new SourceText(name, text))), List.of())
        .getOrDefault(name, List.of())
        .stream()
        .filter(it -> it.severity() == Severity.ERROR)
        .toList();
  }
}
