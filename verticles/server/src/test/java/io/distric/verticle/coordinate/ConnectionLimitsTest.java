package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.protocol.ConnectionConditions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a leader copies the settings of connections into its log. */
final class ConnectionLimitsTest {
  private static final String CATALOG =
      "connections: [{name: c, url: 'https://a.example', fail_if: result.body.bad}]";

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void shouldStoreAConditionWhileTheLevelIsBeingRaised(int level) {
    // given
    Model model = new SourceReader().read(new SourceText("a.yaml", CATALOG)).model();
    var matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
    var catalog =
        new CatalogReference(new ActiveCatalog(1, matcher, model, Map.of(), 0, List.of()));
    catalog.setLoaded();

    // when
    List<Command> changes = new ConnectionLimits(catalog, Map::of, TreeMap::new, 1).changes(level);

    // then
    assertEquals(
        List.of(ConnectionConditions.key("c")),
        changes.stream().map(it -> ((Command.SetValue) it).key()).toList());
  }
}
