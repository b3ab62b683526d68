package io.distric.workflow.pinned;

import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.plan.WorkflowLanguage;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Workflows with each kind of step and guard, in three versions. */
final class ShopWorkflows implements WorkflowLanguage {

  static final int VERSIONS = 3;
  static final List<String> STARTED = List.of("order", "payout", "loan", "trip", "digest");
  static final List<String> CHILDREN = List.of("ship", "audit");
  static final List<String> SIGNALS = List.of("approved", "paid", "abort", "closed");

  private static final String UNDOES = "on failure { compensate }";

  private static final String TEXT =
      """
      const FEE = $FEE
      workflow order {
        defaults { deadline: 10m }
        input { id: string, n: int }
        key input.id
        labels { customer: input.id }
        task charge: bank.charge { n: input.n, fee: FEE } with { exclusive: true, timeout: 20s }
          undo { task refund: bank.refund { id: charge.result.n, fee: FEE } }
        $STEP
        foreach lines: line in [1, 2, input.n] after charge with { parallel: 2 } {
          task pick: stock.pick { line: line }<<
            with { concurrency: { key: input.id, max: 1 }, fair: input.id, timeout: 10s }>> undo { task back: stock.back { line: line } }
        }
        workflow parcel: ship { id: input.id } after lines
        switch kind: input.n after parcel {
          case 0 { fail none: "empty" }
          else { task mail: mail.send { at: clock() } with { optional: true } }
        }
        on failure { compensate  task alert: mail.send { why: error.code } }
        output { picked: lines.result }
      }
      workflow ship {
        on failure { compensate }
        task label: post.label { id: input.id } with { <<start_timeout: 4s,
          locality: require(host: input.id), >>retry: { attempts: 2, backoff: fixed(1s) } }
          undo { task void: post.void { id: input.id } }
        wait handed: signal("closed") after label with { timeout: 30s, optional: true }
      }
      workflow payout {
        allow { start: ["client"], signal: ["client"] }
        task score: risk.score { n: input.n } with { affinity: input.id }
        wait ok: signal("approved") after score with { roles: [$ROLE], separate: true, timeout: 2m }
        fail refused: "refused" after ok if ok.result.n == 0
        task pay: bank.pay { n: input.n, fee: FEE } after refused with { at_most_once: true }
        workflow trail: audit { id: input.id } after pay with { detached: true<<, on_running: "skip">> }
      }
      workflow audit {<<
        key input.id
        wait seen: signal("closed") with { timeout: 2m, optional: true }>>
        task note: log.note { id: input.id }
      }
      workflow loan {
        key input.id
        labels { customer: input.id }
        repeat rounds: until rounds.round == 4 with { every: 1s, max: 3 } {<<
          carry sum: input.n then rounds.sum + payment.result.n
          carry seen: [] then flatten([rounds.seen, chunk([rounds.round, FEE], 1)])
          task thanks: mail.send { large: payment.result.none > 1 } after payment with { optional: true }>>
          wait payment: signal("paid") with { payload: { n: "int" }, timeout: 1m }
          task book: bank.book { n: payment.result.n, fee: FEE } after payment
          finish early: { rounds: rounds.round } after book if payment.result.n == 2[[
          carry last: [] then slice(append(rounds.last, payment.result.n), -2)
          carry paid: {} then put(rounds.paid, input.id, payment.result.n)
          reply { sum: rounds.sum, last: rounds.last, paid: rounds.paid }]]
        }
        state { round: rounds.round<<, sum: rounds.sum, seen: rounds.seen>> }
      }
      workflow trip {<<
        defaults { strict_values: "all" }
        task bill: mail.send { n: hotels.result.n * 2 } after hotels
        task hotels: hotel.list {}>>
        $COMPENSATE
        wait plans: signal("abort") with { undo_on: ["abort"], ends_with_steps: true } while {
          task hotel: hotel.book { fee: FEE } undo { task free: hotel.free { fee: FEE } }
          workflow luggage: ship { id: input.id } after hotel
        }
        wait rest: 5s after plans
        task done: mail.send { n: input.n } after rest
      }
      workflow digest {
        task send: mail.send { all: input }
      }
      """;

  /** The lines that need engine level 8. No other line depends on them. */
  private static final String OF_LEVEL_8 =
      "(?m)^.*(detached: |finish |state [{]).*$|at: clock[(][)]";

  /** The parts in double angle brackets need engine level 9. */
  private static final String OF_LEVEL_9 = "(?s)<<(.*?)>>";

  /** The parts in double square brackets need engine level 10. */
  private static final String OF_LEVEL_10 = "(?s)\\[\\[(.*?)]]";

  private final List<List<Workflow>> versions;

  /** Creates the workflows that a catalog accepts at an engine level. */
  ShopWorkflows(int level) {
    String plain =
        textOf(level)
            .replaceAll(OF_LEVEL_9, level < 9 ? "" : "$1")
            .replaceAll(OF_LEVEL_10, level < 10 ? "" : "$1");
    String text = level < 8 ? plain.replaceAll(OF_LEVEL_8, "") : plain;
    String after = level < 11 ? " after charge" : "";
    this.versions =
        List.of(
            version(text, "1", "", "\"finance\"", ""),
            version(text, "1", "task check: risk.score {}" + after, "\"finance\"", UNDOES),
            version(text, "2", "wait pause: 2s" + after, "\"finance\", \"client\"", UNDOES));
  }

  private static String textOf(int level) {
    if (level >= 12) {
      return ShopRefusals.TEXT;
    }
    return level == 11 ? ShopSteps.TEXT : TEXT;
  }

  private static List<Workflow> version(
      String text, String fee, String step, String roles, String compensate) {
    return TestWorld.read(
        text.replace("$FEE", fee)
            .replace("$STEP", step)
            .replace("$ROLE", roles)
            .replace("$COMPENSATE", compensate));
  }

  @Override
  public Workflow read(Entry.Definition definition) {
    return find(definition.workflow(), definition.version());
  }

  Workflow find(String workflow, long version) {
    return versions.get((int) version - 1).stream()
        .filter(it -> it.id().equals(workflow))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the definitions of a workflow and of all children, that of the workflow first. */
  static List<Entry.Definition> definitions(String workflow, long version) {
    return Stream.concat(Stream.of(workflow), CHILDREN.stream())
        .distinct()
        .sorted(Comparator.comparing(it -> !it.equals(workflow)))
        .map(it -> new Entry.Definition(it, version, EngineRig.bytes("{}")))
        .toList();
  }
}
