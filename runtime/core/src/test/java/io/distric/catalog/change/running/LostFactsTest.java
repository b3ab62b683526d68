package io.distric.catalog.change.running;

import static io.distric.catalog.change.running.FakeWork.files;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LostFactsTest {

  private static final String FACTS =
      "window w { key card  over 1h }  table t key network, site live  table n key ip live"
          + "  workflow pay { key input.id with { once: 1d }  steps { wait go: signal(\"go\") } }";

  private final FakeWork work = new FakeWork();

  @AfterEach
  void close() {
    work.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          1h | 2h | window 'w' starts empty, because its 'over' changed: it loses the counts of 3 keys
          window w | window v | window 'w' is removed: it loses the counts of 3 keys
          network, site | site, network | rules do not find the 3 rows of live table 't', because its key columns or its 'by' changed
          network, site | network | rules do not find the 3 rows of live table 't', because its key columns or its 'by' changed
          key ip | key ip by network | rules do not find the 3 rows of live table 'n', because its key columns or its 'by' changed
          table t | table u | rules do not find the 3 rows of live table 't', because it is removed
          input.id | input.number | workflow 'pay' has another key, so the starts of up to 3 used keys can run again
          once: 1d | on_running: "skip" | workflow 'pay' loses once, so the starts of up to 3 used keys can run again
          """)
  void shouldRefuseAnEditOnlyWhileItLosesSomething(String old, String next, String effect) {
    // given
    work.catalog.done(files(FACTS));

    // when
    work.facts = 3;

    // then
    assertEquals(List.of(effect), work.refusals(files(FACTS.replace(old, next))));
    work.facts = 0;
    assertEquals(List.of(), work.refusals(files(FACTS.replace(old, next))));
  }

  @ParameterizedTest
  @CsvSource({"site,place", "key ip,key ip by prefix", "once: 1d,once: 30d"})
  void shouldApplyAnEditThatKeepsTheRows(String old, String next) {
    // given
    work.catalog.done(files(FACTS));

    // when
    work.facts = 3;

    // then
    assertEquals(List.of(), work.refusals(files(FACTS.replace(old, next))));
  }
}
