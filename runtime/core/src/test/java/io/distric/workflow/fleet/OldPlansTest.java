package io.distric.workflow.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.WorkflowLanguage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests instances with computed labels that began before these took effect, and those after them.
 */
final class OldPlansTest {

  private static final String LABELLED =
      "task a: t after hold with { locality: require(host: %s) }";
  private static final String OF_MESSAGE = "wait hold: 1m  " + LABELLED.formatted("message.id");
  private static final List<String> ON_NEW = List.of("t require(host: \"new\")");
  private static final long MINUTE = 60_000;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow main { %s }",
        "workflow main { foreach each: x in [1] { %s } }",
        "workflow main { workflow c: child {} }  workflow child { %s }",
        "workflow main { workflow c: child {} with { detached: true } }  workflow child { %s }"
      })
  void shouldRunOldInstancesAsBeforeAndFollowTheLabelsOfNewOnes(String workflows) {
    // given
    FleetRig fleet = beforeUpgrade(workflows.formatted(OF_MESSAGE));
    start(fleet, "old", Options.NONE);
    fleet.apply(new Command.RaiseLevel(9));
    fleet.apply(new Command.RaiseLevel(10));

    // when
    start(fleet, "new", Options.NONE);

    // then
    assertEquals(1, fleet.advance(MINUTE).size());
    assertEquals(ON_NEW, fleet.demands());
    assertEquals(1, fleet.rig.engine.gauges().oldPlans());
    fleet.complete(fleet.last(), "{}");
    assertEquals(0, fleet.rig.engine.gauges().oldPlans());
    assertTrue(fleet.finished.stream().allMatch(it -> it.error() == null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"message.id ?? \"spare\"", "\"${message.id}\"", "b.result.host ?? \"spare\""})
  void shouldNotChooseAnotherHostForAValueThatWasNotKept(String label) {
    // given
    FleetRig fleet =
        beforeUpgrade(
            "workflow main { wait hold: 1m  wait b: 1h  %s }".formatted(LABELLED.formatted(label)));
    start(fleet, "old", Options.NONE);

    // when
    fleet.apply(new Command.RaiseLevel(10));

    // then
    assertEquals(List.of("a"), fleet.advance(MINUTE));
  }

  @Test
  void shouldFollowLabelsThatAnOldInstanceCanCompute() {
    // given
    FleetRig fleet = withLabel("input.host ?? \"new\"");
    start(fleet, "old", Options.NONE);

    // when
    fleet.apply(new Command.RaiseLevel(10));

    // then
    assertEquals(List.of(), fleet.advance(MINUTE));
    assertEquals(ON_NEW, fleet.demands());
  }

  @Test
  void shouldFailOnlyTheNewInstanceIfALabelHasNoValue() {
    // given
    FleetRig fleet = withLabel("input.host");
    start(fleet, "old", Options.NONE);
    fleet.apply(new Command.RaiseLevel(10));

    // when
    UUID id = start(fleet, "new", Options.NONE);

    // then
    assertEquals(List.of("a"), fleet.advance(MINUTE));
    assertEquals(id, fleet.finished.getLast().id());
    assertTrue(fleet.error().startsWith("option_invalid"), fleet::error);
  }

  @Test
  void shouldStillRequireTheHostOfAnInstanceFromLevel9() {
    // given
    FleetRig fleet = withLabel("input.host");
    start(fleet, "old", Options.NONE);
    fleet.apply(new Command.RaiseLevel(9));
    start(fleet, "later", Options.NONE);

    // when
    fleet.apply(new Command.RaiseLevel(10));

    // then
    assertEquals(List.of(), fleet.advance(MINUTE));
    assertTrue(fleet.error().startsWith("option_invalid"), fleet::error);
  }

  @Test
  void shouldRefuseAMoveToALabelFromAMessageThatWasNotKept() {
    // given
    FleetRig fleet = new FleetRig("workflow main { wait hold: 1m  task a: t after hold }", 10);
    UUID id = start(fleet, "new", Options.NONE);
    var next = fleet.starts.world.nextVersion("workflow main { %s }".formatted(OF_MESSAGE));

    // when
    var outcome = fleet.apply(new Command.MoveInstance(id, 2, next)).outcomes().getFirst();

    // then
    assertEquals(1, fleet.starts.open(id).version());
    assertTrue(outcome.toString().contains("reads the message"), outcome::toString);
  }

  @Test
  void shouldNotIgnoreALimitThatAMoveAdds() {
    // given
    FleetRig fleet = withLabel("message.id");
    UUID old = start(fleet, "old", Options.NONE);
    fleet.apply(new Command.RaiseLevel(10));
    String limited =
        """
        workflow main {
          wait hold: 1m
          task a: t after hold with { concurrency: { key: message.id, max: 1 } }
        }
        """;

    // when
    fleet.apply(new Command.MoveInstance(old, 2, fleet.starts.world.nextVersion(limited)));

    // then
    assertEquals(List.of(), fleet.advance(MINUTE));
    assertTrue(fleet.error().startsWith("option_invalid"), fleet::error);
  }

  @Test
  void shouldIgnoreLabelsThatAnOldRuleHasNotComputed() {
    // given
    FleetRig fleet = beforeUpgrade("workflow main { wait hold: 1m  task a: t after hold }");
    String written = "workflow w { defaults { locality: require(host: input.host) }  task a: t }";
    start(fleet, "old", TestWorld.read(written).getFirst().taskDefaults());

    // when
    fleet.apply(new Command.RaiseLevel(10));

    // then
    assertEquals(List.of("a"), fleet.advance(MINUTE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow main { %s }",
        "workflow main { workflow c: child {} }  workflow child { %s }"
      })
  void shouldFailNeitherInstanceAfterAMove(String workflows) {
    // given
    String text = workflows.formatted(OF_MESSAGE);
    FleetRig fleet = beforeUpgrade(text);
    UUID old = start(fleet, "old", Options.NONE);
    fleet.apply(new Command.RaiseLevel(10));
    UUID current = start(fleet, "new", Options.NONE);
    var next = fleet.starts.world.nextVersion(text);

    // when
    fleet.apply(new Command.MoveInstance(old, 2, next), new Command.MoveInstance(current, 2, next));
    fleet.advance(MINUTE);

    // then
    assertEquals(2, fleet.starts.open(old).version());
    assertEquals(2, fleet.starts.open(current).version());
    assertTrue(fleet.demands().containsAll(ON_NEW));
    assertEquals(List.of(), fleet.finished);
  }

  @Test
  void shouldTakeTheConstantsOfNewInstancesFromANewSource() throws IOException {
    // given: the source of the older release lacks the constant
    String text =
        "const HOST = \"new\"  workflow main { wait hold: 1m  %s }"
            .formatted(LABELLED.formatted("HOST"));
    Workflow main = TestWorld.read(text).getFirst();
    WorkflowLanguage language =
        it -> it.source().length == 0 ? main.withConstants(List.of()) : main;
    PartitionEngine engine = new PartitionEngine(0, language);
    Command start = EngineRig.message("new", "main", "{}", Options.NONE);
    apply(engine, List.of(), new Command.RaiseLevel(8));
    apply(engine, List.of(""), EngineRig.message("old", "main", "{}", Options.NONE));
    apply(engine, List.of(), new Command.RaiseLevel(10));

    // when
    Outcome withoutSource = apply(engine, List.of(), start);
    apply(engine, List.of("{}"), start);

    // then
    assertEquals(new Outcome.DefinitionMissing("main", 1), withoutSource);
    PartitionEngine restored = new PartitionEngine(0, language);
    restored.restore(new ByteArrayInputStream(EngineRig.snapshot(engine)));
    restored.apply(
        6,
        new Entry(
            EngineRig.START + MINUTE, 0, List.of(), List.of(), List.of(new Command.Advance())));
    assertEquals(1, restored.gauges().plainTasks());
    assertEquals(
        ON_NEW, restored.gauges().specialDemands().keySet().stream().map(it -> it.key()).toList());
  }

  private static Outcome apply(PartitionEngine engine, List<String> sources, Command command) {
    long index = engine.gauges().entries() + 1;
    var definitions =
        sources.stream().map(it -> new Entry.Definition("main", 1, EngineRig.bytes(it))).toList();
    return engine
        .apply(index, new Entry(EngineRig.START, index, List.of(), definitions, List.of(command)))
        .outcomes()
        .getFirst();
  }

  private static FleetRig withLabel(String label) {
    return beforeUpgrade(
        "workflow main { wait hold: 1m  %s }".formatted(LABELLED.formatted(label)));
  }

  private static FleetRig beforeUpgrade(String workflows) {
    FleetRig fleet = new FleetRig(workflows, 8);
    fleet.offer("w/1", 100, "t");
    return fleet;
  }

  /** Starts an instance whose message has the field {@code id}. */
  private static UUID start(FleetRig fleet, String id, Options options) {
    Map<String, Long> children =
        fleet.rig.workflows.containsKey("child") ? Map.of("child", 1L) : Map.of();
    TaggedFields fields =
        TaggedFields.NONE.with(
            TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(children).toText());
    Command.Run run = new Command.Run("rule", "main", 1, EngineRig.bytes("{}"), options, fields);
    return EngineRig.instance(
        fleet.apply(EngineRig.message("client", id, List.of(run), List.of())));
  }
}
