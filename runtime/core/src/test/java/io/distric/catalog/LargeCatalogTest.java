package io.distric.catalog;

import static io.distric.catalog.CatalogHarness.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.log.CatalogMachine;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.source.SourceText;
import io.distric.qa.random.Cases;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Applies a large catalog of the rule language. Use {@code -Ddistric.rules=100000} for the largest
 * supported size.
 */
class LargeCatalogTest {

  @Test
  void shouldApplyAndChangeALargeCatalog() {
    // given
    int rules = Integer.getInteger("distric.rules", Cases.of(200, 1_000));
    String yaml = LargeCatalog.yaml(rules, 1);
    DslLanguage language = new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE);
    try (CatalogHarness harness =
        new CatalogHarness(language, Map.of("catalog.writeTimeout", "300s"))) {
      LargeCatalog.tell(rules + " rules, bytes " + LargeCatalog.bytes(yaml), System.nanoTime());

      // when
      long began = System.nanoTime();
      Done done = harness.done(folder(yaml, "rules: []"));
      LargeCatalog.tell("apply", began);

      // then
      assertEquals(rules + 1, done.changes().size());
      assertEquals(rules, harness.service.reference().get().matcher().size());
      assertTrue(harness.group.entries.stream().allMatch(entry -> entry.length < 600 << 10));
      long sum = harness.group.entries.stream().mapToLong(entry -> entry.length).sum();
      System.out.printf("entries %d, bytes %d%n", harness.group.entries.size(), sum);
      change(harness, yaml);
      restart(harness, language, rules);
    }
  }

  private static void change(CatalogHarness harness, String yaml) {
    int entries = harness.group.entries.size();
    for (int i = 0; i < 3; i++) {
      long one = System.nanoTime();
      harness.done(
          new CatalogChange.Put(
              CatalogHarness.rule("one"),
              new SourceText(
                  "one.json",
                  "{\"id\":\"one\",\"priority\":%d,\"actions\":[{\"stop\":true}]}"
                      .formatted(-1 - i)),
              false,
              OptionalLong.empty()));
      LargeCatalog.tell("change one rule by the API", one);
    }
    assertEquals(entries + 6, harness.group.entries.size());
    long same = System.nanoTime();
    harness.done(folder(yaml, "rules: []"));
    LargeCatalog.tell("apply the folder again, unchanged", same);
    long file = System.nanoTime();
    harness.done(folder(yaml, "rules: [{id: two, priority: -9, actions: [{stop: true}]}]"));
    LargeCatalog.tell("apply the folder, one small file changed", file);
  }

  private static void restart(CatalogHarness harness, DslLanguage language, int rules) {
    CatalogMachine other = new CatalogMachine();
    long began = System.nanoTime();
    harness.group.replay(other);
    LargeCatalog.tell("replay", began);
    try (CatalogService service = harness.service(other, harness.group, language)) {
      long load = System.nanoTime();
      service.caughtUp();
      await(() -> service.reference().get().matcher().size() == rules + 2);
      LargeCatalog.tell("load after a restart", load);
    }
  }

  private static CatalogChange folder(String yaml, String small) {
    return new CatalogChange.Folder(
        "rules", List.of(new SourceText("large.yaml", yaml), new SourceText("small.yaml", small)));
  }
}
