package io.distric.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.message.PartitionFields;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SelectingKeysTest {

  @ParameterizedTest
  @CsvSource({
    "when n > 0  set data.other = 1, 0",
    "when n > 0  set data.id = lower(data.id), 1",
    "when n > 0  set data = other, 1",
    "let data = other  when n > 0, 1"
  })
  void shouldWarnOfAKeyThatIsNotTheSentValue(String clauses, int expected) {
    // given
    String rules =
        """
        rule placed { %s  run order { id: data.id } with { on_running: "skip" } }
        workflow order { key input.id  wait shipping: signal("shipped") }
        """
            .formatted(clauses);
    ReadResult read = new SourceReader().read(new SourceText("rules.distric", rules));
    assertFalse(read.hasErrors(), () -> read.diagnostics().toString());

    // when, then
    assertEquals(expected, KeyLimits.count(read.model(), new PartitionFields(List.of("data.id"))));
  }
}
