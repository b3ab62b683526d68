package io.distric.catalog.change;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.catalog.CatalogHarness;
import io.distric.catalog.item.DslLanguage;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyEditsTest {

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @ParameterizedTest
  @CsvSource({
    "on_running: skip, once: 1d, id, R493 workflow 'w' has kept no keys before this version",
    "once: 1d, on_running: skip, id, ''",
    "once: 1d, once: 1d, number, ''",
    "once: 1d, once: 30d, id, ''",
    "on_running: skip, on_running: wait, number, ''"
  })
  void shouldWarnIfEarlierKeysCanRunAgain(String before, String after, String key, String warning) {
    assertEquals("", apply(before, "id"));

    assertEquals(warning, apply(after, key));
  }

  private String apply(String option, String key) {
    String text =
        "workflows: [{id: w, %s, key: {ref: input.%s}, tasks: [{id: t, wait: {signal: go}}]}]"
            .formatted(option, key);
    return harness.done(bundle(text)).warnings().stream()
        .map(it -> it.code() + " " + it.message().replaceFirst(", so .*", ""))
        .collect(Collectors.joining("; "));
  }
}
