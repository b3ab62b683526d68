package io.distric.verticle.coordinate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.protocol.ConnectionConditions;
import io.distric.protocol.PartnerValues;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests when a leader copies the settings of connections into its log. */
final class ConnectionLimitsTest {
  private static final String CATALOG =
      "connections: [{name: c, url: 'https://a.example', fail_if: result.body.bad}]";

  @Test
  void shouldStoreTheConditionOfAConnection() {
    // given
    CatalogReference catalog = loaded();

    // when
    List<Command> changes =
        new ConnectionLimits(catalog, Map::of, TreeMap::new, Map::of, 1).changes();

    // then
    assertEquals(
        List.of(ConnectionConditions.key("c"), "partner-hosts"),
        changes.stream().map(it -> ((Command.SetValue) it).key()).toList());
  }

  @Test
  void shouldKeepStoredConditionsUntilTheCatalogHasCaughtUp() {
    // given
    CatalogReference catalog = loaded();
    SortedMap<String, byte[]> stored = new TreeMap<>();
    stored.put(ConnectionConditions.key("c"), "result.body.worse".getBytes(UTF_8));
    stored.put(ConnectionConditions.key("added"), "result.body.bad".getBytes(UTF_8));
    stored.put("partner-hosts", "c //a.example\n".getBytes(UTF_8));
    var limits = new ConnectionLimits(catalog, Map::of, () -> stored, Map::of, 1);

    // when
    catalog.setBehind(() -> true);

    // then
    assertEquals(List.of(), limits.changes());
    assertFalse(limits.isOutdated());
    catalog.setBehind(() -> false);
    assertTrue(limits.isOutdated());
    assertEquals(2, limits.changes().size());
    assertFalse(limits.isOutdated());
  }

  @Test
  void shouldStoreTheSlotsAndKeepThemWithoutWorkers() {
    // given
    SortedMap<String, byte[]> stored = new TreeMap<>();
    AtomicReference<Map<String, Long>> slots = new AtomicReference<>(Map.of("http.post", 100L));
    var limits = new ConnectionLimits(loaded(), Map::of, () -> stored, slots::get, 2);
    assertTrue(limits.isOutdated());

    // when
    limits.changes().stream()
        .map(Command.SetValue.class::cast)
        .forEach(set -> stored.put(set.key(), set.value()));

    // then
    assertEquals(50, PartnerValues.slots("http.post", stored));
    assertEquals("//a.example", PartnerValues.host("c", stored));
    assertFalse(limits.isOutdated());
    slots.set(Map.of());
    assertTrue(limits.isOutdated());
    assertEquals(List.of(), limits.changes());
  }

  private static CatalogReference loaded() {
    Model model = new SourceReader().read(new SourceText("a.yaml", CATALOG)).model();
    var matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
    var catalog =
        new CatalogReference(new ActiveCatalog(1, matcher, model, Map.of(), 0, List.of()));
    catalog.setLoaded();
    return catalog;
  }
}
