package io.distric.workflow.decide.guards;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.ROOT;
import static io.distric.workflow.decide.GuardRig.STARTER;
import static io.distric.workflow.decide.GuardRig.TOM;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.decide.GuardRig.text;
import static io.distric.workflow.outcome.Outcome.Reason.ROLE_MISSING;
import static io.distric.workflow.outcome.Outcome.Reason.START_NOT_ALLOWED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.People;
import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.PlannedTime;
import io.distric.command.Requester;
import io.distric.command.SenderRoles;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.EngineRig;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who may start, signal and answer. {@link ProtectionsTest} has the operations. */
final class GuardsTest {

  private static final String SEPARATE = "with { roles: [\"finance\"], separate: true }";

  private static final String TWO =
      """
      workflow main {
        wait first: signal("approved") %1$s
        wait second: signal("approved") after first %1$s
        task pay: bank.pay after second
        output { asked: instance.started_by, approved: [first.sender, second.sender] }
      }
      """
          .formatted(SEPARATE);

  private static final Requester TOKEN =
      new Requester(People.id("issuer", "a"), List.of("finance", SenderRoles.UNIDENTIFIED));

  @Test
  void shouldLetOnlyTheListedRolesAndAdministratorsStartDirectly() {
    // given
    GuardRig rig = new GuardRig("workflow main { allow { start: [\"finance\"] }  task t: x.y }");

    // when
    String refused = text(rig.run(OTTO));

    // then
    assertRefused(START_NOT_ALLOWED, "one of the roles finance, which client 'otto'", refused);
    assertEquals(List.of(), rig.world.requests);
    assertEquals(List.of(DONE, DONE), List.of(text(rig.run(MARIA)), text(rig.run(ROOT))));
  }

  @Test
  void shouldLetOnlyRulesAndParentsPassAnEmptyList() {
    // given
    GuardRig rig =
        new GuardRig(
            """
            workflow main { allow { start: [] }  workflow payment: pay }
            workflow pay { allow { start: [] }  task t: x.y }
            """);

    // when
    String refused = text(rig.run(ROOT));

    // then
    assertRefused(START_NOT_ALLOWED, "allowed to nobody", refused);
    assertEquals("completed", rig.started().world.status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"main", "middle", "inner"})
  void shouldApplyTheSignalRolesOfEachWorkflowAroundAWait(String guarded) {
    // given
    String workflows =
        """
        workflow main { workflow a: middle }
        workflow middle { foreach each: item in [1] { workflow b: inner } }
        workflow inner { wait answer: signal("approved") }
        """
            .replace(guarded + " { w", guarded + " { allow { signal: [\"finance\"] } w")
            .replace(guarded + " { f", guarded + " { allow { signal: [\"finance\"] } f");
    GuardRig rig = new GuardRig(workflows).started();

    // when
    String toOutermost = rig.approve(OTTO);
    String toInnermost = rig.signal(rig.waiting().id(), OTTO, "{}");

    // then
    assertRefused(ROLE_MISSING, "one of the roles finance", toOutermost);
    assertRefused(ROLE_MISSING, "one of the roles finance", toInnermost);
    assertTrue(awaited(rig).contains("\"allow_signal\":[[\"finance\"]]"), awaited(rig));
    assertEquals(DONE, rig.approve(MARIA));
    assertEquals("completed", rig.world.status());
  }

  @Test
  void shouldRefuseTheSignalsOfAdministratorsWithAnEmptyList() {
    GuardRig rig = new GuardRig("workflow main { allow { signal: [] }  wait pause: 1h }").started();

    assertRefused(ROLE_MISSING, "allowed to nobody", rig.approve(ROOT));
  }

  @Test
  void shouldNotUseAnEarlySignalThatALaterVersionRefuses() {
    // given
    String open = "workflow main { wait pause: 1h  wait answer: signal(\"approved\") after pause }";
    GuardRig rig = new GuardRig(open).started();
    assertEquals(DONE, rig.approve(OTTO));
    assertEquals(
        DONE, rig.move(open.replace("{ wait", "{ allow { signal: [\"finance\"] } wait"), OTTO));

    // when
    rig.world.advance(3_600_000);

    // then
    assertEquals(rig.world.instance(), rig.waiting().id());
  }

  @Test
  void shouldNeedThreePeopleForARequestWithTwoSeparateAnswers() {
    // given
    GuardRig rig = new GuardRig(TWO).started();

    // when
    List<String> outcomes =
        List.of(
            rig.approve(STARTER),
            rig.approve(ROOT),
            rig.approve(ROOT),
            rig.approve(OTTO),
            rig.approve(TOM));

    // then
    assertRefused(ROLE_MISSING, "'client' has started the instance", outcomes.get(0));
    assertRefused(ROLE_MISSING, "'root' has already answered", outcomes.get(2));
    assertRefused(ROLE_MISSING, "one of the roles finance", outcomes.get(3));
    assertEquals("{'asked':'client','approved':['root','tom']}", rig.world.output());
  }

  @Test
  void shouldUseOnlyOneEarlyAnswerOfEachSender() {
    // given
    GuardRig rig =
        new GuardRig(
                TWO.replace(
                    "wait first: signal(\"approved\")",
                    "wait pause: 1h  wait first: signal(\"approved\") after pause"))
            .started();
    List.of(MARIA, MARIA, TOM).forEach(rig::approve);

    // when
    rig.world.advance(3_600_000);

    // then
    assertEquals("{'asked':'client','approved':['maria','tom']}", rig.world.output());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow a: check  workflow b: check after a",
        "workflow a: check  workflow b: check",
        "foreach each: item in [1, 2] { wait own: signal(\"approved\") with { separate: true } }",
        "foreach each: item in [1, 2] with { parallel: 2 } { workflow a: check }",
        "repeat loop: until loop.round == 2 with { every: 1ms, max: 2 } { workflow a: check }",
        "workflow a: check  wait own: signal(\"approved\") after a with { separate: true }"
      })
  void shouldSeparateTheAnswersInChildrenAndLoops(String steps) {
    // given
    String check = "workflow check { wait answer: signal(\"approved\") with { separate: true } }";
    GuardRig rig = new GuardRig("workflow main { " + steps + " } " + check).started();
    assertRefused(ROLE_MISSING, "has started", rig.signal(rig.waiting().id(), STARTER, "{}"));
    assertEquals(DONE, rig.approve(MARIA));
    rig.world.advance(1);

    // when
    String toOutermost = rig.approve(MARIA);
    String toWaiting = rig.signal(rig.waiting().id(), MARIA, "{}");

    // then
    assertRefused(ROLE_MISSING, "has already answered", toOutermost);
    assertRefused(ROLE_MISSING, "has already answered", toWaiting);
    assertTrue(awaited(rig).contains("\"separate_from\":[\"client\",\"maria\"]"), awaited(rig));
    assertEquals(DONE, rig.approve(TOM));
    assertEquals("completed", rig.world.status());
  }

  @Test
  void shouldTakeNamesInAnotherCaseAsTheSameSender() {
    // given
    GuardRig rig = new GuardRig(TWO).started();
    Requester starter = new Requester("CLIENT", List.of("finance"));
    Requester maria = new Requester("Maria", List.of("finance"));

    // then
    assertRefused(ROLE_MISSING, "has started", rig.approve(starter));
    assertEquals(DONE, rig.approve(MARIA));
    assertRefused(ROLE_MISSING, "has already answered", rig.approve(maria));
  }

  @Test
  void shouldLetTheSameSendersAnswerTheirOwnWaitsAgainAfterARetry() {
    // given
    GuardRig rig = new GuardRig(TWO).started();
    rig.world.failing.put("pay", "declined");
    List.of(MARIA, TOM).forEach(rig::approve);
    rig.world.failing.clear();

    // when
    String retried = rig.retry("first", OTTO);

    // then
    assertEquals(DONE, retried);
    assertRefused(ROLE_MISSING, "has already answered", rig.approve(TOM));
    assertEquals(DONE, rig.approve(MARIA));
    assertRefused(ROLE_MISSING, "has already answered", rig.approve(MARIA));
    assertEquals(DONE, rig.approve(TOM));
    assertEquals("completed", rig.world.status());
  }

  @Test
  void shouldKeepTheStarterWhenARetryStartsANewInstance() {
    // given
    GuardRig rig = new GuardRig(TWO.replace("main {", "main { allow { start: [] }")).started();
    InstanceRecord cancelled = rig.cancelled();

    // when
    UUID again = GuardRig.instance(rig.runAgain(cancelled, OTTO));

    // then
    assertRefused(ROLE_MISSING, "has started", rig.signal(again, STARTER, "{}"));
    assertEquals("client", Starter.of(rig.waiting().fields()));
  }

  @Test
  void shouldGiveAChildTheStarterOfItsParentFromTheLevelOfGuardsOn() {
    // given
    String workflows =
        """
        workflow main { workflow a: inner  output { by: a.result.by ?? "nobody" } }
        workflow inner { task t: x.y  output { by: instance.started_by } }
        """;

    // when
    String old = new GuardRig(workflows, EngineFeature.GUARDS.level() - 1).started().world.output();
    String current = new GuardRig(workflows).started().world.output();

    // then
    assertEquals(List.of("{'by':'nobody'}", "{'by':'client'}"), List.of(old, current));
  }

  @Test
  void shouldGiveAnInstanceOfAScheduleAndItsRetryNoStarter() {
    TaggedFields scheduled =
        TaggedFields.NONE
            .with(Field.CLIENT, "schedule")
            .with(Field.PLANNED_TIME, new PlannedTime("s", 1).toText());

    assertNull(Starter.of(scheduled));
    assertNull(Starter.of(Starter.ofRetry(scheduled, "otto").with(Field.CLIENT, "retry")));
  }

  @Test
  void shouldRefuseAnUnidentifiedPersonAsStarterAndAsApprover() {
    // given
    GuardRig rig = new GuardRig(TWO).started();

    // when
    Outcome byRule = rig.accept(TOKEN.name(), TOKEN, "rule", TaggedFields.NONE);

    // then
    assertRefused(START_NOT_ALLOWED, "docs/operate/sso.md", text(byRule));
    assertRefused(START_NOT_ALLOWED, "docs/operate/sso.md", text(rig.run(TOKEN)));
    assertRefused(ROLE_MISSING, "docs/operate/sso.md", rig.approve(TOKEN));
  }

  @Test
  void shouldRefusePeopleIfAnUnidentifiedPersonStartedTheInstanceBeforeAMove() {
    // given
    GuardRig rig = new GuardRig(TWO.replace(", separate: true", ""));
    UUID id = GuardRig.instance(rig.run(TOKEN));
    rig.world.rig.workflows.putAll(new GuardRig(TWO).world.rig.workflows);
    Entry.Definition next = new Entry.Definition("main", 2, EngineRig.bytes("{}"));
    rig.world.run(new Command.MoveInstance(id, 2, List.of(next), OTTO, MoveOptions.NONE));

    // when
    String byPerson =
        rig.signal(id, new Requester(People.id("issuer", "b"), List.of("finance")), "{}");

    // then
    assertRefused(ROLE_MISSING, "may be the person who started", byPerson);
    assertEquals(DONE, rig.signal(id, MARIA, "{}"));
  }

  private static String awaited(GuardRig rig) {
    return rig.waiting().fields().textOrEmpty(Field.AWAITED_SIGNALS);
  }
}
