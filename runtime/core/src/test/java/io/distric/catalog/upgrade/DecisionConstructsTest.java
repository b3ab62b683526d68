package io.distric.catalog.upgrade;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.item.DslLanguage;
import io.distric.command.EngineFeature;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that searched tables, DMN files, models and powers need their features. */
final class DecisionConstructsTest {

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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tables: [{name: t, key: k, by: prefix, live: true}]",
        "tables: [{name: t, key: k, by: network, rows: [{k: 10.0.0.0/8}]}]",
        "tables: [{name: t, key: [low, high], by: range, live: true}]"
      })
  void shouldRefuseSearchedTablesBelowLevel7(String yaml) {
    assertNeedsLevel7(yaml, "uses 'by'");
  }

  @Test
  void shouldRefuseADmnFileBelowLevel7() {
    assertNeedsLevel7(
        "decisions: [{name: d, from: d.dmn, use: One, content: '%s'}]"
            .formatted(DMN.replace('\n', ' ')),
        "uses a DMN file");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ', categories: {a: codes}' | null       | uses 'verify', 'rounds', 'missing' or 'categories'
          ''                         | [["x","y"]] | uses a file with ordered categories
          """)
  void shouldRefuseNewKindsOfModelsBelowLevel8(String settings, String names, String use) {
    String trees =
        "tree\nobjective=regression\nfeature_names=a\nfeature_infos=[0:1]\nTree=0\nleaf_value=1\n"
            + "end of trees\npandas_categorical:"
            + names;
    assertNeedsLevel(
        8,
        "models: [{name: m, from: m.txt, inputs: {a: a}, content: ['%s']%s}]"
            .formatted(ModelFile.ofText(trees).pieces().getFirst(), settings),
        use);
  }

  @Test
  void shouldRefuseADateInADmnFileBelowLevel8() {
    String yaml =
        "decisions: [{name: d, from: d.dmn, content: '%s'}]"
            .formatted(DMN.replace('\n', ' ').replace(">1<", ">today()<"));

    harness.level = 7;
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 8;
    harness.done(bundle(yaml));

    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
  }

  @Test
  void shouldSearchExpressionsIfOnlyPowersAreMissing() {
    Model model = new SourceReader().read(new SourceText("r.distric", "macro sqrt(a) = a")).model();
    assertTrue(new NewExpressions(model, it -> it != EngineFeature.POWERS).lacksAny());
    assertFalse(new NewExpressions(model, _ -> true).lacksAny());
  }

  private void assertNeedsLevel7(String yaml, String use) {
    assertNeedsLevel(7, yaml, use);
  }

  private void assertNeedsLevel(int level, String yaml, String use) {
    harness.level = level - 1;
    Problem problem = harness.refused(bundle(yaml));
    harness.level = level;
    harness.done(bundle(yaml));

    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
    assertTrue(problem.detail().contains(use), problem.detail());
  }
}
