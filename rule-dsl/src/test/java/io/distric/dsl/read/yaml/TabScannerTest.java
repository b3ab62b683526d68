package io.distric.dsl.read.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TabScannerTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rules:\n  - id: a\n    actions: [{emit: x}]\t# note\n",
        "rules:\n  - id: a\n    actions:\n      -\temit: x\n",
        "rules:\t# 😀\n  - id:\ta\t\t# 😀\n    actions:\t \t[{emit:\t\tx},\t\t]\t\n",
        "rules:\n  - id: 'a'\t\r\n\t\r\n    actions: [{emit: \"x\"\t\t}]\r\n",
        "rules:\n  - id: a\n    actions:\n\t# note\n      -\t{emit: x}\n\t"
      })
  void shouldReadTabsOutsideOfAnIndent(String yaml) {
    // when
    ReadResult read = read(yaml);

    // then
    assertEquals(List.of(), read.diagnostics());
    assertEquals(read(yaml.replace('\t', ' ')).model(), read.model());
  }

  @Test
  void shouldKeepTabsInTexts() {
    // when
    ReadResult read = read("constants:\t# note\n  A: 'a\t# b'\t# note\n  B: |\n    c\td\n");

    // then
    assertEquals(
        read("constants: {A: \"a\\t# b\", B: \"c\\td\\n\"}").model().constants(),
        read.model().constants());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# note\nconstants: {\n\n  A: [\n\n  1,\n\n  2\n\n  ]\n\n  }\n",
        "constants: {A:\n\n  [1, 2,\n\n  ],\n\n  } # note\n"
      })
  void shouldReadEmptyLinesInsideBracketsOfAFileWithComments(String yaml) {
    // when
    ReadResult read = read(yaml);

    // then
    assertEquals(List.of(), read.diagnostics());
    assertEquals(
        read("constants: {A: [1, 2]}").model().constants().getFirst().value(),
        read.model().constants().getFirst().value());
  }

  private static ReadResult read(String yaml) {
    return new SourceReader().read(new SourceText("a.yaml", yaml));
  }
}
