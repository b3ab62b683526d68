package io.distric.dsl.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MessageChangesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule r { when %s > 5  stop } | a | (number(a) ?? 0) | number(a)
          rule r { when %s > 5  stop } | number(a) | (number(a) ?? 0) | ?? 0
          const T = { a: 1h }  message M { k: string }  rule r { on M  run w with { delay: T[k] %s } } | '' | ?? 0s | ??
          workflow w { wait a: signal("s") with { payload: { at: "%s" } } } | timestamp | string | offset
          window w { over 1h  sum s: %s } | a | number(a) | number(a)
          schema S { a: int }  rule r { on S  when %s  stop } | a > 5 | not is_valid() | is_valid()
          %s S match t == "s" { t: any }  rule r { when not is_valid()  stop } | schema | message | match
          message M { %s }  rule r { on M  set ok = true } | a: int | ok?: any | ok?: any
          message M { at: %s } | timestamp | string | offset
          message M { b?: any }  rule r { on M  when b is present %s  stop } | '' | or b is null | is null
          rule r { run w with { start_at: t %s } } | '' | ?? now() | ??
          message M { n: %s }  decision d { when { n: int } then { p: int } hit first row any => 1 }  rule r { on M  reply { p: d.p } } | decimal | int | columns
          workflow w { input { k%s: string }  key input.k with { on_running: "skip" }  wait a: 1h } | ? | '' | ??
          """)
  void shouldListAChangeUntilTheAuthorDecides(
      String text, String open, String decided, String remedy) {
    List<String> listed = remedies(text.formatted(open));

    assertEquals(1, listed.size(), listed::toString);
    assertTrue(listed.getFirst().contains(remedy), listed::toString);
    assertEquals(List.of(), remedies(text.formatted(decided)));
  }

  private static List<String> remedies(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return MessageChanges.in(read.model()).stream().map(BehaviourChange::remedy).toList();
  }
}
