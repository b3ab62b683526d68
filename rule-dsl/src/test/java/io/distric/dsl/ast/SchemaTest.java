package io.distric.dsl.ast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SchemaTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          schema s subject customer.id { customer: { id: int } }                     | customer.id
          schema s match subject == "x" key subject subject subject { subject: int } | subject
          schema subject match subject subject msg.when { subject: boolean }         | msg.when
          schema s match subject { subject: boolean }                                |
          """)
  void shouldKeepTheSubjectInAllFormats(String text, @Nullable String subject) {
    // when
    Schema schema = AllFormats.check(text).schemas().getFirst();

    // then
    assertEquals(subject, schema.subject().map(ExpressionPrinter::path).orElse(null));
    assertEquals(1, schema.fields().size());
    assertEquals(schema.subject(), schema.withComments(Comments.NONE).subject());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          schema s subject c { c: string }                                |
          schema s subject c.id { c: any }                                |
          schema s subject c { }                                          |
          schema s subject c { p: int } rule r { on s  set c = p }        |
          schema s subject cust { c: string }                             | WARNING is not among its fields
          schema s subject c.id { c: { id: int } } rule r { remove c }    | WARNING is removed by rule 'r'
          schema s subject c { c: { id: int } }                           | ERROR must be one text or number
          schema s subject c[*] { c: list<int> }                          | ERROR must be one text or number
          schema s subject msg { c: int }                                 | ERROR must be one text or number
          """)
  void shouldReportASubjectThatAnErasureCannotFind(String text, @Nullable String expected) {
    // when
    List<String> found =
        Checker.check(AllFormats.read(FileFormat.DSL, text), Sources.of("a.distric")).stream()
            .filter(it -> it.code().equals("R362"))
            .map(
                it ->
                    it.severity().name() + it.message().substring(it.message().indexOf("'s' ") + 3))
            .toList();

    // then
    assertEquals(expected == null ? 0 : 1, found.size(), found::toString);
    assertTrue(expected == null || found.getFirst().startsWith(expected), found::toString);
  }

  @Test
  void shouldRefuseAnotherWordBeforeTheFields() {
    // when
    ReadResult result =
        new SourceReader().read(new SourceText("a.distric", "schema s subjet c { c: int }"));

    // then
    assertEquals(
        "'subjet' cannot come before the fields of a schema",
        result.diagnostics().getFirst().message());
  }
}
