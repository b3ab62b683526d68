package io.distric.catalog.upgrade;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.folder.CatalogFolder;
import io.distric.catalog.item.DslLanguage;
import io.distric.command.EngineFeature;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.source.SourceText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UpgradeGateTest {

  private static final String PARENT =
      "workflows: [{id: parent, tasks: [{id: inner, workflow: child}]}";
  private static final String CHILD = "{id: child, tasks: [{id: t, task: core.noop}]}";

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "windows: [{name: w, over: 1h, time: at, late: 2h}]",
        "windows: [{name: w, over: 1h, stddev: {s: amount}}]",
        "windows: [{name: w, over: 1h, max: {last: 'now()'}}]",
        "windows: [{name: w, over: 1h}]\n"
            + "rules: [{id: r, when: 'w.count_before > 1', actions: [{emit: e}]}]"
      })
  void shouldRefuseNewPartsOfWindowsUntilTheUpgradeIsFinished(String items) {
    // given
    harness.level = EngineFeature.EVENT_TIME.level() - 1;
    harness.done(bundle("windows: [{name: w, over: 1h}]"));

    // when
    Problem problem = harness.refused(bundle(items));
    harness.level = EngineFeature.EVENT_TIME.level();
    harness.done(bundle(items));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
  }

  @Test
  void shouldRefuseASubjectUntilTheUpgradeIsFinished() {
    // given
    harness.level = EngineFeature.SUBJECTS.level() - 1;
    String items = "schemas: [{name: order, subject: customer}]";

    // when
    Problem problem = harness.refused(bundle(items));
    harness.level = EngineFeature.SUBJECTS.level();
    harness.done(bundle(items));

    // then
    assertTrue(problem.detail().startsWith("schema 'order' uses 'subject'"), problem.detail());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "connections: [{name: c, url: 'https://a'}]",
        "workflows: [{id: w, tasks: [{id: t, task: a.b, params: {k: {expr: 'secret(\"s\")'}}}]}]"
      })
  void shouldRefuseSecretsAndConnectionsUntilTheUpgradeIsFinished(String items) {
    // given
    harness.level = EngineFeature.SECRETS.level() - 1;

    // when
    Problem problem = harness.refused(bundle(items));
    harness.level = EngineFeature.SECRETS.level();
    harness.done(bundle(items));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflows: [{id: w, tasks: [{id: t, wait: {signal: s}, while: [{id: a, task:"
            + " core.noop}]}]}]",
        "workflows: [{id: w, tasks: [{id: t, wait: {signal: s}, until: {ref: input.at}}]}]",
        "workflows: [{id: w, tasks: [{id: t, task: core.noop, timeout: {ref: input.d}}]}]",
        "rules: [{id: r, actions: [{workflow: w, deadline: {ref: d}}]}]",
        "rules: [{id: r, actions: [{signal: s, to: w, key: k, keep: {ref: d}}]}]"
      })
  void shouldRefuseBlocksAndComputedTimesUntilTheUpgradeIsFinished(String items) {
    // given
    harness.level = EngineFeature.WHILE_BLOCKS.level() - 1;

    // when
    Problem problem = harness.refused(bundle(items));
    harness.level = EngineFeature.WHILE_BLOCKS.level();
    harness.done(bundle(items));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
  }

  @Test
  void shouldRefuseParametersOfTokensUntilTheUpgradeIsFinished() {
    // given
    String connection =
        """
        connections:
          - name: c
            url: https://a
            auth: 'oauth2(token_url: "https://a", client_id: "b", client_secret: secret("c")MORE)'
        """;
    String more = connection.replace("MORE", ", parameters: {resource: \"r\"}");
    harness.level = EngineFeature.TOKEN_PARAMETERS.level() - 1;
    harness.done(bundle(connection.replace("MORE", "")));

    // when
    Problem problem = harness.refused(bundle(more));
    harness.level = EngineFeature.TOKEN_PARAMETERS.level();
    harness.done(bundle(more));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "connections: [{name: c, url: 'https://a', rate: 10/1s}]",
        "connections: [{name: c, url: 'https://a', running: 5}]",
        "{workflows: [{id: w, tasks: [{id: t, task: core.noop}]}], schedules: [{id: s, cron: '0 2 L"
            + " * *', workflow: w}]}"
      })
  void shouldRefuseLimitsAndLastDaysUntilTheUpgradeIsFinished(String items) {
    // given
    harness.level = EngineFeature.CONNECTION_LIMITS.level() - 1;

    // when
    Problem problem = harness.refused(bundle(items));
    harness.level = EngineFeature.CONNECTION_LIMITS.level();
    harness.done(bundle(items));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
  }

  @Test
  void shouldRefuseEndpointsUntilTheUpgradeIsFinished() {
    // given
    String endpoint = "endpoints: [{name: e, verify: 'github(secret(\"s\"))'}]";
    harness.level = EngineFeature.ENDPOINTS.level() - 1;

    // when
    Problem problem = harness.refused(bundle(endpoint));
    harness.level = EngineFeature.ENDPOINTS.level();
    harness.done(bundle(endpoint));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
    assertEquals(1, harness.service.reference().get().model().endpoints().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "endpoints: [{name: e, verify: 'github(secret(\"s\"))', roles: [billing]}]",
        "endpoints: [{name: e, verify: 'github(secret(\"s\"))', remember: 7d}]",
        "endpoints: [{name: e, verify: 'slack(secret(\"s\"))'}]",
        "rules: [{id: r, when: {expr: 'from_role(\"a\")'}, actions: [{emit: e}]}]",
        "rules: [{id: r, when: {expr: 'from_workflow()'}, actions: [{emit: e}]}]"
      })
  void shouldRefuseRolesOfSendersAndNewSettingsOfEndpointsAtLevel6(String yaml) {
    // given
    harness.level = 6;

    // when
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 7;
    harness.done(bundle(yaml));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rules: [{id: r, when: {expr: a ** 2 > 1}, actions: [{emit: e}]}]",
        "rules: [{id: r, when: {expr: sqrt(a) > 1}, actions: [{emit: e}]}]",
        "decisions: [{name: d, when: {a: int}, then: {p: int}, hit: all, rows: [{p: {expr: a}}]}]"
      })
  void shouldRefusePowersAndComputedCellsUntilTheUpgradeIsFinished(String yaml) {
    // given
    harness.level = 6;

    // when
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 7;
    harness.done(bundle(yaml));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
  }

  @ParameterizedTest
  @ValueSource(strings = {"batch: {quiet: 5m}", "cooldown: 1h", "on_running: postpone, delay: 1m"})
  void shouldRefuseCombinedStartsUntilTheUpgradeIsFinished(String options) {
    // given
    String rule = "rules: [{id: r, actions: [{workflow: w, key: k, " + options + "}]}]";
    harness.level = EngineFeature.COMBINED_STARTS.level() - 1;

    // when
    Problem problem = harness.refused(bundle(rule));
    harness.level = EngineFeature.COMBINED_STARTS.level();
    harness.done(bundle(rule));

    // then
    assertTrue(problem.detail().startsWith("rule 'r' uses "), problem.detail());
  }

  @ParameterizedTest
  @CsvSource({
    "strict_input, true, STRICT_INPUT",
    "auto_undo, false, SAFE_DEFAULTS",
    "strict_values, true, CONDITION_FAULTS",
    "retention, 1d, WORKFLOW_RETENTION"
  })
  void shouldRefuseOptionsOfWorkflowsUntilTheUpgradeIsFinished(
      String option, String value, EngineFeature feature) {
    // given
    String strict =
        "workflows: [{id: w, input: {a: int}, defaults: {%s: %s}, tasks: [{id: t, task: core.noop}]}]"
            .formatted(option, value);
    harness.level = feature.level() - 1;

    // when
    Problem problem = harness.refused(bundle(strict));
    harness.level = feature.level();
    harness.done(bundle(strict));

    // then
    assertTrue(problem.detail().contains("uses the option '" + option + "'"), problem.detail());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "defaults: {strict_values: all}, tasks: [{id: t, task: core.noop}] | strict_values:"
            + " \"all\"",
        "tasks: [{id: r, repeat: {until: {expr: r.n > 1}, every: 1s, max: 3}, carry: {n: {first: 0,"
            + " then: 2}}, tasks: [{id: t, task: core.noop}]}] | carry",
        "tasks: [{id: d, workflow: other, detached: true, on_running: skip}] | on_running"
      })
  void shouldRefuseTheLoopsAndAccountsOfLevel9UntilTheUpgradeIsFinished(
      String body, String construct) {
    // given
    String workflows =
        "workflows: [{id: w, %s}, {id: other, key: a, tasks: [{id: t, task: core.noop}]}]"
            .formatted(body);
    harness.level = 8;

    // when
    Problem problem = harness.refused(bundle(workflows));
    harness.level = 9;
    harness.done(bundle(workflows));

    // then
    assertTrue(problem.detail().contains(construct), problem.detail());
  }

  @Test
  void shouldStoreAColumnOfAddressesWhenTheUpgradeIsFinished() {
    // given
    String yaml =
        "decisions: [{name: d, when: {client: ip}, then: {p: int}, hit: first,"
            + " rows: [{client: '10.0.0.0/8, ::1', p: 1}]}]";
    harness.level = 6;

    // when
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 7;
    harness.done(bundle(yaml));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
    assertTrue(
        harness.service.reference().get().model().decisions().getFirst().when().getFirst().ip());
  }

  @Test
  void shouldStoreAModelWhenTheUpgradeIsFinished() {
    // given
    String trees =
        """
        tree
        objective=regression
        feature_names=a
        feature_infos=[0:1]
        Tree=0
        leaf_value=1
        end of trees
        """;
    String yaml =
        "models: [{name: m, from: m.txt, inputs: {a: a}, content: ['%s']}]"
            .formatted(ModelFile.ofText(trees).pieces().getFirst());
    harness.level = 6;

    // when
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 7;
    harness.done(bundle(yaml));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
    assertTrue(harness.service.reference().get().model().models().getFirst().trees().isPresent());
  }

  @Test
  void shouldRemoveTheLastRowOfATableWhenTheUpgradeIsFinished() {
    // given
    harness.level = 5;
    harness.done(blockList("card,reason\n1,stolen\n"));

    // when
    Problem problem = harness.refused(blockList("card,reason\n"));
    harness.level = 6;
    harness.done(blockList("card,reason\n"));
    harness.done(
        bundle(
            "rules: [{id: later, when: {expr: 'blocked[n] is present'}, actions: [{emit: b}]}]"));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
    assertEquals(List.of(), harness.service.reference().get().model().tables().getFirst().rows());
    assertEquals(3, harness.version());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rules: [{id: r, when: {expr: 'n % 2 == 0'}, actions: [{emit: e}]}]",
        "rules: [{id: r, actions: [{signal: go, to: w, key: {ref: id}}]}]",
        "workflows: [{id: w, key: {ref: input.id}, tasks: [{id: t, task: core.noop}]}]",
        "workflows: [{id: w, tasks: [{id: t, wait: {signal: [a, b]}}]}]",
        "workflows: [{id: w, tasks: [{id: t, wait: {signal: a}, where: {expr: t.result.ok}}]}]",
        "rules: [{id: r, when: {field: ip, operator: in, value: 10.0.0.0/8}, actions: [{emit:"
            + " e}]}]",
        "workflows: [{id: w, tasks: [{id: t, task: core.echo, params: {a: {expr: 'map(input.l, x =>"
            + " x)'}}}]}]",
        "constants: {A: {expr: 'split(\"a,b\", \",\")'}}",
        "tables: [{name: t, key: [a, b], rows: [{a: 1, b: 2}]}]"
      })
  void shouldRefuseNewPartsOfTheLanguageUntilTheUpgradeIsFinished(String yaml) {
    // given
    harness.level = 5;

    // when
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 6;
    harness.done(bundle(yaml));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflows: [{id: w, labels: {a: {ref: input.a}}, tasks: [{id: t, task: core.noop}]}]",
        "rules: [{id: r, actions: [{signal: go, to: w, labels: {a: {ref: a}}}]}]",
        "rules: [{id: r, actions: [{cancel: w, key: {ref: id}}]}]"
      })
  void shouldRefuseLabelsAndCancelUntilTheUpgradeIsFinished(String yaml) {
    // given
    harness.level = 6;

    // when
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 7;
    harness.done(bundle(yaml));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
  }

  @Test
  void shouldRefuseUncountUntilTheUpgradeIsFinished() {
    // given
    String yaml = "{windows: [{name: w, over: 1h}], rules: [{id: r, actions: [{uncount: w}]}]}";
    harness.level = 6;

    // when
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 7;
    harness.done(bundle(yaml));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
    assertTrue(problem.detail().contains("uncount"), problem.detail());
  }

  @Test
  void shouldAcceptAMacroWithTheNameOfANewFunctionDuringAnUpgrade() {
    // given
    harness.level = 5;

    // when
    harness.done(
        bundle(
            """
            macros: [{name: hour, parameters: [x], expr: x + 1}]
            rules: [{id: r, when: {expr: 'hour(n) == 2'}, actions: [{emit: e}]}]
            """));

    // then
    assertEquals(1, harness.version());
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

  static Stream<Arguments> constructs() {
    String flow = "workflow w { task t: core.noop }\n";
    return Stream.of(
        arguments("workflow w { wait go: signal(\"go\") }", "workflow 'w' uses wait"),
        arguments(flow + "rule r { run w with { delay: 1s } }", "rule 'r' uses the option 'delay'"),
        arguments(flow + "rule r { run w with { key: id } }", "rule 'r' uses the option 'key'"));
  }

  @ParameterizedTest
  @MethodSource("constructs")
  void shouldApplyAWatchedFolderWhenTheUpgradeIsFinished(String text, String use, @TempDir Path dir)
      throws Exception {
    // given
    harness.level = 4;
    Files.writeString(dir.resolve("a.distric"), text);
    try (CatalogFolder folder =
        new CatalogFolder(dir, harness.service, harness.config, InstantSource.system())) {
      assertFalse(folder.start().get());
      String rejection = folder.rejection();

      // when
      harness.level = 5;

      // then
      assertTrue(rejection.contains(use), rejection);
      assertTrue(rejection.contains("'distric cluster finish-upgrade'"), rejection);
      CatalogHarness.await(folder::isApplied);
      assertEquals(1, harness.version());
      assertEquals("", folder.rejection());
    }
  }

  @Test
  void shouldAcceptTheConstructsOfAReachedLevelDuringTheNextUpgrade() {
    // given
    harness.level = EngineFeature.ALL_STEPS.level();

    // when
    harness.done(bundle(PARENT + ", " + CHILD + "]"));

    // then
    assertTrue(harness.level < EngineFeature.LEVEL_MAX);
    assertEquals(1, harness.service.access().state().audit().size());
  }
}
