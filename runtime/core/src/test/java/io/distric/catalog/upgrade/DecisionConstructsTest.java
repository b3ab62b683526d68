package io.distric.catalog.upgrade;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.tasks.KnownType;
import io.distric.command.EngineFeature;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.expand.WrongResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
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
  void shouldRefuseANamedEngineBelowLevel9() {
    assertNeedsLevel(
        9,
        "decisions: [{name: d, from: d.dmn, engine: standard, content: '%s'}]"
            .formatted(DMN.replace('\n', ' ')),
        "engine");
  }

  @Test
  void shouldAcceptAnUnchangedDoubtfulModelBelowLevel8() {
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
      node.level = 7;
      node.done(bundle(model));
      isEarlierRelease.set(false);

      var warnings =
          node.done(bundle(model + "tables: [{name: x, key: k, live: true}]")).warnings();
      Problem edited = node.refused(bundle(model.replace("{a: a}", "{a: b}")));
      node.level = 8;
      Problem finished = node.refused(bundle(model + "tables: [{name: y, key: k, live: true}]"));

      assertTrue(warnings.toString().contains("R291"), warnings::toString);
      assertTrue(edited.detail().contains("R291"), edited.detail());
      assertTrue(finished.detail().contains("R291"), finished.detail());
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

    harness.done(bundle(yaml.formatted("", dmn)));
    assertEquals(1, changesAfterRestart().size());
    harness.done(bundle(yaml.formatted("  # intended: R136\n", dmn)));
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
  void shouldSearchExpressionsIfOnlyPowersAreMissing() {
    Model model = new SourceReader().read(new SourceText("r.distric", "macro sqrt(a) = a")).model();
    assertTrue(new NewExpressions(model, it -> it != EngineFeature.POWERS).lacksAny());
    assertFalse(new NewExpressions(model, _ -> true).lacksAny());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "finish: {}",
        "workflow: other, detached: true",
        "task: core.echo, params: {t: {expr: clock()}}",
        "task: core.echo, params: {t: {expr: 'add_months(now(), 1)'}}",
        "repeat: {until: {expr: b.result.ok}, max: 2}, tasks: [{id: b, wait: {signal: s}}]"
      })
  void shouldRefuseTheStepsOfLongLivedWorkflowsUntilTheUpgradeIsFinished(String step) {
    String yaml =
        "workflows: [{id: other, tasks: [{id: a, task: core.noop}]}, {id: long, tasks: [{id: a, %s}]}]"
            .formatted(step);
    harness.level = 7;

    Problem problem = harness.refused(bundle(yaml));
    harness.level = 8;
    harness.done(bundle(yaml));

    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
  }

  @ParameterizedTest
  @ValueSource(strings = {"add_days", "add_working_days"})
  void shouldRefuseTheFunctionsForDaysUntilTheUpgradeIsFinished(String name) {
    String yaml =
        "rules: [{id: r, when: '%s(at, 1) > now()', actions: [{emit: e}]}]".formatted(name);
    assertNeedsLevel(11, yaml, "the function " + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"chunk(xs, 2)", "flatten(xs)"})
  void shouldRefuseTheFunctionsForListsUntilTheUpgradeIsFinished(String call) {
    String yaml = "rules: [{id: r, when: 'length(%s) > 1', actions: [{emit: e}]}]".formatted(call);
    assertNeedsLevel(9, yaml, "the function " + call.substring(0, 5));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "append(a, 1)",
        "concat(a, b)",
        "slice(a, 1)",
        "sort(a, x => x.n)",
        "reverse(a)",
        "merge(a, b)",
        "put(a, b, 1)",
        "remove(a, b)"
      })
  void shouldRefuseToBuildListsAndMapsUntilTheUpgradeIsFinished(String call) {
    String yaml = "rules: [{id: r, when: 'length(%s) > 1', actions: [{emit: e}]}]".formatted(call);
    assertNeedsLevel(10, yaml, "the function " + call.substring(0, call.indexOf('(')));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          approval | {id: a, wait: {approval: ok}, roles: [finance]} |
          effect_stands | {id: t, task: core.echo}, {id: u, task: core.echo, after: [t], params: {a: {expr: t.effect_stands}}} |
          in a repeat | {id: l, repeat: {until: {expr: a.result.ok}, max: 3}, reply: {n: 1}, tasks: [{id: a, wait: {signal: ok}}]} |
          in a signal | {id: a, wait: {signal: ok}} | {id: r, when: 'id > 0', actions: [{signal: ok, to: w, key: {ref: id}, start: {}}]}
          """)
  void shouldRefuseApprovalsRepliesAndStartsUntilTheUpgradeIsFinished(
      String use, String steps, @Nullable String rule) {
    String yaml = "workflows: [{id: w, tasks: [" + steps + "]}]\n";
    assertNeedsLevel(10, rule == null ? yaml : yaml + "rules: [" + rule + "]", use);
  }

  @Test
  void shouldRefuseRoundsWithoutPauseUntilTheUpgradeIsFinished() {
    String yaml =
        """
        workflows:
          - id: w
            tasks:
              - id: l
                repeat: {until: {expr: t.result.done}, every: 0s, max: 3}
                tasks: [{id: t, task: core.echo, params: {done: true}}]
        """;
    assertNeedsLevel(10, yaml, "every: 0s");
  }

  @ParameterizedTest
  @CsvSource({"once: 1d", "on_running: skip"})
  void shouldRefuseOptionsOfAKeyUntilTheUpgradeIsFinished(String option) {
    String yaml =
        "workflows: [{id: w, key: {ref: input.id}, %s, tasks: [{id: t, task: core.echo}]}]"
            .formatted(option);
    assertNeedsLevel(11, yaml, "options of 'key'");
  }

  @Test
  void shouldNeedLevel12ForKeepGoing() {
    String yaml =
        "workflows: [{id: w, tasks: [{id: f, foreach: {as: i, in: [1], keep_going: 2}, tasks: [{id:"
            + " t, task: core.noop}]}]}]";

    assertNeedsLevel(12, yaml, "the option 'keep_going'");
  }

  @Test
  void shouldNeedLevel12ForOtherInput() {
    String yaml =
        "workflows: [{id: w, key: a, once: 1d, other_input: fail, tasks: [{id: t, task:"
            + " core.noop}]}]";

    assertNeedsLevel(12, yaml, "the option 'other_input'");
  }

  @Test
  void shouldRefuseAWindowThatAsksAboutTheSenderUntilTheUpgradeIsFinished() {
    assertNeedsLevel(
        9,
        "windows: [{name: w, over: 1h, where: {expr: from_workflow()}}]",
        "asks about the sender");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fail_if | connections: [{name: c, url: "https://a.example", fail_if: result.body.bad}]
          fail_if | workflows: [{id: f, tasks: [{id: a, task: core.echo, fail_if: "true"}]}]
          multipart | workflows: [{id: f, tasks: [{id: a, task: http.put, params: {multipart: {a: 1}}}]}]
          escape_xml | rules: [{id: r, when: escape_xml(a) == b, actions: [{emit: e}]}]
          """)
  void shouldRefuseTheFormsForPartnersUntilTheUpgradeIsFinished(String use, String yaml) {
    assertNeedsLevel(11, yaml, use);
  }

  @Test
  void shouldAcceptMultipartForAnOwnTaskTypeDuringTheUpgrade() {
    // given
    String yaml = "workflows: [{id: f, tasks: [{id: a, task: %s, params: {multipart: {a: 1}}}]}]";
    harness.level = 10;

    // when
    harness.knownTypes.add(KnownType.of("http.put", true, 1, List.of()));
    harness.knownTypes.add(KnownType.of("http.patch", false, 1, List.of()));

    // then
    assertEquals(1, harness.done(bundle(yaml.formatted("http.put"))).changes().size());
    assertNeedsLevel(11, yaml.formatted("http.patch"), "multipart");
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
