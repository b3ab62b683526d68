package io.distric.catalog.change;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.expand.WrongResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests changes of stored models, DMN files and tables. */
final class StoredFilesTest {

  private static final String DMN =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" name="d" namespace="d">
        <decision id="one" name="One">
          <literalExpression><text>1</text></literalExpression>
        </decision>
      </definitions>
      """;

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldRefuseADoubtfulStoredModelOnlyIfItIsEdited() {
    String trees =
        """
        tree
        objective=regression
        feature_names=a
        feature_infos=-1:0:1
        Tree=0
        split_feature=0
        threshold=0
        decision_type=1
        left_child=-1
        right_child=-2
        leaf_value=1 2
        cat_boundaries=0 1
        cat_threshold=2
        end of trees
        pandas_categorical:[[1, "1"]]\
        """;
    String model =
        "models: [{name: m, from: m.txt, inputs: {a: a}, content: ['%s']}]\n"
            .formatted(ModelFile.ofText(trees).pieces().getFirst());
    AtomicBoolean isEarlierRelease = new AtomicBoolean(true);
    try (CatalogHarness node = new CatalogHarness(withoutErrorsIf(isEarlierRelease))) {
      node.done(bundle(model));
      isEarlierRelease.set(false);

      node.done(bundle(model + "tables: [{name: y, key: k, live: true}]"));
      Problem refused = node.refused(bundle(model.replace("{a: a}", "{a: b}")));

      assertTrue(refused.detail().contains("R291"), refused.detail());
    }
  }

  private static CatalogLanguage withoutErrorsIf(AtomicBoolean lenient) {
    CatalogLanguage real = new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE);
    return (CatalogLanguage)
        Proxy.newProxyInstance(
            CatalogLanguage.class.getClassLoader(),
            new Class<?>[] {CatalogLanguage.class},
            (_, method, arguments) ->
                lenient.get() && method.getName().equals("check")
                    ? List.of()
                    : method.invoke(real, arguments));
  }

  @Test
  void shouldReportChangedResultsOfAStoredDmnFileUntilTheyAreIntended() {
    String table =
        "<decisionTable><output><defaultOutputEntry><text>1</text></defaultOutputEntry></output>"
            + "<rule><outputEntry><text>2</text></outputEntry></rule></decisionTable>";
    String dmn =
        DMN.replace('\n', ' ')
            .replace("namespace=\"d\"", "namespace=\"camunda\"")
            .replaceAll("<literalExpression>.*</literalExpression>", table);
    String yaml = "decisions:\n%s  - name: d\n    from: d.dmn\n    content: '%s'\n";
    // Only a catalog from before the upgrade can have such a decision.
    harness.level = 12;

    harness.done(bundle(yaml.formatted("", dmn)));
    assertEquals(1, changesAfterRestart().size());
    harness.done(bundle(yaml.formatted("  # Agreed.\n  # intended: R136\n", dmn)));
    assertEquals(List.of(), changesAfterRestart());
  }

  private List<String> changesAfterRestart() {
    CatalogItem stored = Objects.requireNonNull(harness.find(new ItemKey(ItemKind.DECISION, "d")));
    CatalogLanguage language = new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE);
    List<String> changes =
        WrongResult.changesIn(new SourceReader().read(language.source(List.of(stored))).model());
    assertEquals(changes, WrongResult.changesIn(harness.service.reference().get().model()));
    return changes;
  }

  @Test
  void shouldRemoveTheLastRowOfATable() {
    // given
    harness.done(blockList("card,reason\n1,stolen\n"));

    // when
    harness.done(blockList("card,reason\n"));
    harness.done(
        bundle(
            "rules: [{id: later, when: {expr: 'blocked[n] is present'}, actions: [{emit: b}]}]"));

    // then
    assertEquals(List.of(), harness.service.reference().get().model().tables().getFirst().rows());
    assertEquals(3, harness.version());
  }

  private static CatalogChange blockList(String csv) {
    String text =
        """
        table blocked from "b.csv" key card
        rule stolen { when blocked[card].reason == "stolen" emit "stolen" }
        """;
    return new CatalogChange.Folder(
        "rules", List.of(new SourceText("a.distric", text, Map.of("b.csv", csv))));
  }
}
