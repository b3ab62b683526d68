package io.distric.workflow.decide.guards;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.decide.GuardRig.text;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static io.distric.workflow.outcome.Outcome.Reason.ROLE_MISSING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.command.Requester;
import io.distric.command.SenderRoles;
import io.distric.workflow.decide.GuardRig;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the ways around a guarded wait that leave the wait itself as it is. */
final class BypassesTest {

  private static final String RISK =
      """
      const MODEL = "strict"
      workflow main {
        wait pause: 1h
        task load: crm.read { id: 1 } after pause
        workflow rate: rating { grade: 1 } after pause
        task risk: ml.score { of: load.result, model: MODEL } with { timeout: 1m, optional: true }
        task greet: mail.send { text: "hello" } after pause if input.amount > 0
        workflow side: notes after pause
        wait approval: signal("approved") if risk.result.high or rate.result.bad with { roles: ["finance"] }
        task pay: bank.pay after approval
      }
      workflow rating { task ask: agency.ask { deep: true }  output { bad: ask.result.bad } }
      workflow notes { task note: crm.note }
      """;

  private static final String NESTED =
      """
      workflow main {
        wait pause: 1h
        task rows: crm.list { all: true } after pause
        task size: crm.size { unit: 1 } after pause
        task text: doc.render { font: 1 } after pause
        foreach each: item in rows.result { workflow asked: check { size: size.result } }
        workflow signed: sign { text: text.result }
      }
      workflow check {
        input { size: int, limit: int = 5 }
        wait answer: signal("approved") if input.size > input.limit with { roles: ["finance"] }
      }
      workflow sign { wait signature: signal("approved") with { roles: ["finance"] } }
      """;

  private static final String PAID =
      """
      workflow main {
        allow { signal: ["finance"] }
        wait pause: 1h
        wait paid: signal("approved") after pause with { timeout: 30d }
        task ship: shop.ship after paid
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          model: MODEL      | model: "lax"                                     | changes step 'risk'
          "strict"          | "lax"                                            | changes step 'risk'
          ml.score          | ml.guess                                         | changes step 'risk'
          timeout: 1m       | timeout: 1ms                                     | changes step 'risk'
          id: 1             | id: 2                                            | changes step 'load'
          grade: 1          | grade: 2                                         | changes step 'rate'
          deep: true        | deep: false                                      | changes step 'rate'
          task pay:         | task early: bank.send  task pay:                 | step 'early'
          task pay:         | workflow early: notes  task pay:                 | step 'early'
          task pay:         | foreach early: i in [1] { task t: x.y } task pay: | step 'early'
          ["finance"] }     | ["finance"] } while { task early: bank.send }    | step 'early'
          crm.note          | crm.note  task early: bank.send                  | step 'early'
          mail.send         | bank.send                                        | step 'greet'
          input.amount > 0  | true                                             | step 'greet'
          input.amount > 0  | input.amount > 0 undo { task back: bank.send }                  | does not wait
          after approval    | after approval  on failure { task late: x.send } | step 'late'
          """)
  void shouldLeaveAMoveAroundAnApprovalToThoseWhoCouldAnswer(
      String old, String changed, String reason) {
    // given
    GuardRig rig = new GuardRig(RISK).started();
    String next = replaced(RISK, old, changed);

    // when
    String refused = rig.move(next, OTTO);

    // then
    assertRefused(APPROVAL_AVOIDED, "the approval 'approval' of workflow 'main'", refused);
    assertRefused(APPROVAL_AVOIDED, reason, refused);
    assertEquals(List.of(), audited(rig));
    assertEquals(DONE, rig.move(next, MARIA));
    assertAudited(rig, reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pause: 1h        | pause: 2h  wait more: 1d
          "hello"          | "good day"
          id: 1 } after pause | id: 1 } after pause with { timeout: 5m }
          after approval   | after approval undo { task back: bank.refund }  task tell: mail.send after pay
          bank.pay         | bank.transfer { fast: true }
          workflow side: notes after pause | ''
          """)
  void shouldLetEachOperatorMakeAnOrdinaryMove(String old, String changed) {
    GuardRig rig = new GuardRig(RISK).started();

    assertEquals(DONE, rig.move(replaced(RISK, old, changed), OTTO));
    assertEquals(List.of(), audited(rig));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all: true      | all: false
          unit: 1        | unit: 1000
          limit: int = 5 | limit: int = 5000
          wait answer:   | task early: bank.pay  wait answer:
          """)
  void shouldFollowResultsIntoLoopsAndChildren(String old, String changed) {
    GuardRig rig = new GuardRig(NESTED).started();

    assertRefused(APPROVAL_AVOIDED, "finance", rig.move(replaced(NESTED, old, changed), OTTO));
    assertEquals(DONE, rig.move(replaced(NESTED, "font: 1", "font: 2"), OTTO));
  }

  @Test
  void shouldGuardARetryThatStartsAVersionWithAStepBesideTheApproval() {
    // given
    GuardRig rig = new GuardRig(RISK).started();
    var _ = rig.move(replaced(RISK, "mail.send", "bank.send"), OTTO);

    InstanceRecord cancelled = rig.cancelled();

    // when
    String refused = text(rig.runAgain(cancelled, OTTO));

    // then
    assertRefused(APPROVAL_AVOIDED, "step 'greet'", refused);
    assertEquals(DONE, text(rig.runAgain(cancelled, MARIA)));
    assertAudited(rig, "step 'greet'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          workflow rate: rating with { optional: true }                            | true
          workflow rate: around                                                    | true
          foreach rate: i in [1] with { optional: true } { workflow one: rating }  | true
          workflow other: rating with { optional: true }  task rate: x.y           | false
          """)
  void shouldGuardACancellationThatChangesAResultWhichAConditionReads(String step, boolean reads) {
    // given
    GuardRig rig =
        new GuardRig(
                """
                workflow main {
                  %s
                  task risk: ml.score { of: rate.result }
                  wait approval: signal("ok") if risk.result.high with { roles: ["finance"] }
                }
                workflow around { workflow inner: rating with { optional: true }  output { r: inner.result } }
                workflow rating { wait data: signal("approved") }
                """
                    .formatted(step))
            .started();
    UUID child = rig.waiting().id();

    // when
    String outcome = rig.cancel(child, OTTO);

    // then
    if (reads) {
      assertRefused(APPROVAL_AVOIDED, "the approval 'approval'", outcome);
      assertEquals(DONE, rig.cancel(child, MARIA));
      assertAudited(rig, "depends on the result of 'rate'");
    } else {
      assertEquals(DONE, outcome);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop.ship after paid            | shop.ship
          signal("approved") after pause with { timeout: 30d } | 1s
          after pause                     | after pause if false
          timeout: 30d                    | timeout: 1s, optional: true
          task ship:                      | task early: shop.send  task ship:
          """)
  void shouldGuardAWaitThatOnlyAllowSignalRestricts(String old, String changed) {
    GuardRig rig = new GuardRig(PAID).started();
    String next = replaced(PAID, old, changed);

    assertRefused(APPROVAL_AVOIDED, "the wait 'paid'", rig.move(next, OTTO));
    assertEquals(DONE, rig.move(replaced(PAID, "30d", "10d"), OTTO));
    assertEquals(DONE, rig.move(next, MARIA));
  }

  @Test
  void shouldGuardTheWaitOfAChildByTheListOfAWorkflowAroundIt() {
    // given
    String nested =
        """
        workflow main { wait pause: 1h  workflow a: middle after pause }
        workflow middle { allow { signal: ["finance"] }  workflow b: inner }
        workflow inner { wait paid: signal("approved")  task ship: shop.ship after paid }
        """;
    GuardRig rig = new GuardRig(nested).started();

    // when
    String refused = rig.move(replaced(nested, " after paid", ""), OTTO);

    // then
    assertRefused(APPROVAL_AVOIDED, "roles finance", refused);
  }

  @Test
  void shouldLetEachOperatorChangeTheTimeAndTheStepsAroundAnOptionalWaitWithoutRoles() {
    // given
    String dunning = replaced(PAID, "30d", "30d, optional: true");
    GuardRig rig = new GuardRig(dunning).started();
    String next = replaced(dunning, "task ship:", "task remind: mail.send  task ship:");

    // when
    String moved = rig.move(replaced(next, "30d", "10d"), OTTO);

    // then
    assertEquals(DONE, moved);
  }

  @Test
  void shouldRefusePeopleAfterAMoveMadeTheAnswerOfAnUnidentifiedTokenSeparate() {
    // given
    String two =
        """
        workflow main {
          wait first: signal("approved") with { separate: false }
          wait second: signal("approved") after first with { separate: false }
        }
        """;
    GuardRig rig = new GuardRig(two).started();
    assertEquals(
        DONE,
        rig.approve(new Requester("/people/" + "1".repeat(32), List.of(SenderRoles.UNIDENTIFIED))));

    // when
    assertEquals(
        DONE, rig.move(two.replace("false", "true") + "workflow unused { task t: x.y }", OTTO));

    // then
    Requester login = new Requester("/people/" + "2".repeat(32), List.of("client"));
    assertRefused(ROLE_MISSING, "with an access token", rig.approve(login));
    assertEquals(DONE, rig.approve(MARIA));
  }

  private static void assertAudited(GuardRig rig, String change) {
    List<PendingAuditEntry> records = audited(rig);
    assertEquals(List.of("maria"), records.stream().map(PendingAuditEntry::who).toList());
    assertTrue(records.getFirst().what().contains(change), records.toString());
  }

  private static List<PendingAuditEntry> audited(GuardRig rig) {
    return PendingAuditEntry.oldest(rig.world.rig.engine.values(), 9);
  }

  private static String replaced(String text, String old, String changed) {
    assertNotEquals(text, text.replace(old, changed));
    return text.replace(old, changed);
  }
}
