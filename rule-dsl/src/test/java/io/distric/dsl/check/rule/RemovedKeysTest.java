package io.distric.dsl.check.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RemovedKeysTest {

  @Test
  void shouldWarnOnlyOfReadsAfterTheRemoval() {
    // given
    String rules =
        """
        table blocked key card live
        rule trial { priority 30  shadow true  remove card }
        rule early { priority 20  when blocked[card.pan] is present  emit "e" }
        rule strip { priority 10  remove card.pan }
        rule late { when blocked[card.pan].reason == "stolen"  emit "e" }
        rule other { when blocked[card.bin] is present  emit "e" }
        """;
    Model model = new SourceReader().read(new SourceText("a.distric", rules, Map.of())).model();

    // when
    List<Diagnostic> found = Checker.check(model, Sources.of("a.distric"));

    // then
    assertEquals(
        List.of(
            "R359 rule 'late' finds no row in blocked[card.pan] after rule 'strip' has removed the"
                + " key"),
        found.stream().map(it -> it.code() + " " + it.message()).toList());
  }
}
