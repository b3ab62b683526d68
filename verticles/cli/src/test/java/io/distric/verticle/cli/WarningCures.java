package io.distric.verticle.cli;

import static io.distric.verticle.cli.FlowAdviceTest.APPLICATION;
import static io.distric.verticle.cli.FlowAdviceTest.CHECK;
import static io.distric.verticle.cli.FlowAdviceTest.DEBIT;
import static io.distric.verticle.cli.FlowAdviceTest.HALF_CLOSED;
import static io.distric.verticle.cli.FlowAdviceTest.KEY;
import static io.distric.verticle.cli.FlowAdviceTest.steps;

import io.distric.verticle.cli.FlowAdviceTest.Case;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Further cases of {@link FlowAdviceTest}. A text marks each change as {@code «fault¦cure»}. Its
 * single quotes become double quotes.
 */
final class WarningCures {

  private static final Pattern CHANGE = Pattern.compile("(?s)«(.*?)¦(.*?)»");

  private static final String LINT = "lint";
  private static final String CREDIT = " task credit: x.act undo { task recall: x.act } ";
  private static final String APPROVAL =
      "with { timeout: 1d, roles: ['boss'], payload: { ok: 'boolean' } } ";
  private static final String STOP = " if not ask.result.ok { fail no: 'no' } ";
  private static final String YES = "mock ok => { ok: true }";

  private static final String TWICE = "repeated_request|.*twice";
  private static final String REUSED = "key input.id with { on_running: 'wait' } ";
  private static final String DONE = "wait done: signal('done') with { timeout: 1d%s } ";
  private static final String FIND = "task find: x.act with { read_only: true } ";
  private static final String LOCK = "{ id: id } «with { concurrency: { key: id, max: 1 } }¦»";
  private static final String REST = "wait rest: 1m ";
  private static final String PAY = " task pay: x.act ";
  private static final String UNASKED = "completed (?!.*received).*pay";

  private static final String ANSWER =
      """
      message Done match type == 'done' { id: string }
      rule done { on Done  signal w.done { id: id } with { key: id%s } }
      """;

  private WarningCures() {}

  static Stream<Case> all() {
    return Stream.of(
            ofEndings(),
            ofUndos(),
            ofWaits(),
            ofAnswers(),
            ofSeveralWaits(),
            ofAccounts(),
            ofStarts(),
            ofReusedKeys())
        .flatMap(it -> it);
  }

  private static Stream<Case> ofEndings() {
    String refused =
        "task credit: x.act { path: '/credit' } %s on refusal { «finish no: {}¦fail no: 'no'» }";
    return Stream.of(
        cure(
            CHECK,
            "R480.*read it only inside if",
            steps(
                DEBIT
                    + "task find: x.act with { optional: true, read_only: true } «¦if find.status"
                    + " == 'completed' {» task note: x.act { found: find.result } with { optional:"
                    + " true } «¦}»",
                ""),
            "(compensated|cancelled) .*debit"),
        cure(
            CHECK,
            "R481.*remove 'optional'",
            steps(
                DEBIT
                    + "task credit: x.act «with { optional: true }¦» on refusal { fail no: 'no' }",
                ""),
            HALF_CLOSED),
        cure(CHECK, "R803.*use 'fail'", steps(DEBIT + refused.formatted(""), ""), HALF_CLOSED),
        cure(
            CHECK,
            "R803.*use 'fail'",
            steps(DEBIT + refused.formatted("undo { task recall: x.act }"), ""),
            HALF_CLOSED),
        cure(
            CHECK,
            "R804.*put its steps into if",
            steps(
                "foreach each: n in [1, 2] { «if n == 1 { finish no: {} }¦if n != 1 {» task pay:"
                    + " x.act «¦}» }",
                ""),
            "completed .*nothing"));
  }

  private static Stream<Case> ofUndos() {
    String compensating = KEY + "steps { %s } on failure { compensate }";
    return Stream.of(
        cure(
            CHECK,
            "R482.*on refusal",
            APPLICATION.formatted(
                compensating.formatted(
                    DEBIT
                        + "task credit: x.act { n: 1 } «with { optional: true } if credit.status =="
                        + " 'failed'¦undo { task recall: x.act } on refusal» { fail no: 'no' }"),
                ""),
            HALF_CLOSED),
        cure(
            CHECK,
            "R529.*move 'credit' behind the 'parallel'",
            steps(
                "parallel { task find: x.act with { read_only: true }  if input.id == 'b' { finish"
                    + " no: {} } «task credit: x.act }¦} task credit: x.act»",
                ""),
            "completed .*nothing"),
        cure(
            CHECK,
            "R531.*shorten the pause",
            APPLICATION.formatted(
                KEY
                    + "defaults { deadline: 1d } steps { "
                    + DEBIT
                    + "wait rest: «2d¦1h»"
                    + CREDIT
                    + "}",
                ""),
            HALF_CLOSED),
        cure(
            LINT,
            "R851.*start_timeout: false",
            APPLICATION.formatted(
                KEY
                    + "defaults { start_timeout: 1h } steps { task debit: x.act undo { task back:"
                    + " x.act «¦with { start_timeout: false }» } task credit: x.act }",
                ""),
            HALF_CLOSED));
  }

  private static Stream<Case> ofWaits() {
    String paid = "wait paid: signal('paid') with { timeout: 1d";
    String mock = "after 1h given signal w.paid";
    return Stream.of(
        cure(
            CHECK,
            "R528.*replace 'optional' of 'paid' by on timeout",
            steps(
                paid + "«, optional: true }¦} on timeout { finish late: {} }» task ship: x.act",
                mock),
            "completed (?!.*received).*ship"),
        cure(
            CHECK,
            "R530.*replace 'optional' of 'paid' by on timeout",
            steps(
                paid
                    + "«, optional: true }¦} on timeout { finish late: {} }» if paid.signal =="
                    + " 'paid' { task ship: x.act }",
                mock),
            "completed (?!.*received).*ship"),
        cure(
            CHECK,
            "R481.*add a limit",
            steps(
                "wait paid: signal('paid') «¦with { timeout: 1d }» on timeout { finish late: {} }"
                    + " task ship: x.act",
                mock),
            "waits_for_ever|completed (?!.*received).*ship"),
        cure(
            CHECK,
            "R532.*add the option `undo_on",
            APPLICATION.formatted(
                KEY
                    + "defaults { auto_undo: true } steps { "
                    + paid
                    + "«¦, undo_on: ['paid']» } while { task block: x.act undo { task free: x.act }"
                    + " } }",
                mock),
            "completed .*block"));
  }

  private static Stream<Case> ofAnswers() {
    String ask = "wait ask: approval('ok') " + APPROVAL;
    return Stream.of(
        cure(
            LINT,
            "R517.*remove 'optional'",
            steps("workflow check: c {} «with { optional: true }¦»" + PAY, YES)
                + "workflow c { steps { "
                + ask
                + STOP
                + "} }",
            UNASKED),
        cure(
            LINT,
            "R526.*add 'after' to 'pay'",
            APPLICATION.formatted(
                KEY
                    + "wait ask: approval('ok') with { timeout: 1d, roles: ['boss'] } task pay:"
                    + " x.act «¦after ask» with { retry: { attempts: 5 } }",
                "mock ok => {}"),
            UNASKED),
        cure(CHECK, "R527.*test ask", steps(ask + "«¦" + STOP + "»" + PAY, YES), UNASKED),
        cure(
            CHECK,
            "R528.*end the path of the no",
            steps(
                "wait ask: approval('approved', 'resolved') with { timeout: 1d, roles: ['boss'] }"
                    + " «¦if ask.signal == 'resolved' { fail no: 'no' }»"
                    + PAY
                    + "«if ask.signal == 'resolved' { task note: x.act }¦»",
                "mock approved => {}"),
            UNASKED + "|completed .*resolved.*pay"));
  }

  private static Stream<Case> ofSeveralWaits() {
    String two =
        "wait %s: approval('ok') with { timeout: 1d, roles: ['boss'], payload: { id: 'string' }«¦,"
            + " where: %1$s.result.id == '%s'» } ";
    return Stream.of(
        cure(
            CHECK,
            "R841.*compare the payload with the element",
            steps(
                "foreach each: n in [1, 2] with { parallel: 2 } { wait done: signal('done') with {"
                    + " timeout: 1d«¦, where: done.result.id == n» } "
                    + DEBIT
                    + "}",
                "after 1m given signal w.done { id: 2 }  after 1m given signal w.done { id: 1 }"),
            "(compensated|cancelled) .*debit|completed .*some"),
        cure(
            CHECK,
            "R842.*compare it in 'where'",
            steps(
                    "parallel { "
                        + two.formatted("one", "a")
                        + two.formatted("two", "b")
                        + "}"
                        + PAY,
                    "mock w.one => { id: 'a' }  mock w.two => { id: 'b' }")
                + ANSWER.formatted("").replace("w.done", "w.ok"),
            UNASKED),
        cure(
            LINT,
            "R516.*keep",
            APPLICATION.formatted(
                    "key input.id with { on_running: 'skip' } steps { wait ask: approval('done')"
                        + " with { timeout: 1d, roles: ['boss'], payload: { id: 'string' }, where:"
                        + " ask.result.id == input.id } task find: x.act with { read_only: true }"
                        + " }",
                    "mock done => { id: 'a' }")
                + ANSWER.formatted("«, keep: 1d¦»"),
            "completed (?!.*received)"));
  }

  private static Stream<Case> ofAccounts() {
    String round =
        "repeat life: until life.round == 2 with { max: 9, every: 1s } { carry sum: 0 then life.sum"
            + " + 1  %s }";
    String account = KEY + "%s steps { %s }";
    String keeps = "defaults { auto_undo: false }";
    String booked = "wait got: signal('got') with { timeout: 1d } " + DEBIT;
    String undone = "half_done .*undone: debit";
    return Stream.of(
        cure(
            CHECK,
            "R483.*auto_undo: false",
            APPLICATION.formatted(
                account.formatted("«¦" + keeps + "»", round.formatted(DEBIT)), ""),
            undone),
        cure(
            CHECK,
            "R835.*move 'stop' behind 'book'",
            APPLICATION.formatted(
                account.formatted(
                    keeps,
                    round.formatted(
                        "task pay: x.act «if life.sum == 5 { finish stop: {} } task book: x.act¦if"
                            + " life.sum != 5 { task book: x.act } if life.sum == 5 { finish stop:"
                            + " {} }»")),
                ""),
            "completed (?!.*pay, book)"),
        cure(
            CHECK,
            "R860.*write auto_undo: false",
            APPLICATION.formatted(
                account.formatted(
                    "defaults { auto_undo: «true¦false» }", inMonths(round.formatted(booked))),
                "mock got => {}"),
            undone));
  }

  private static String inMonths(String steps) {
    return ("repeat months: until months.round == 1 with { max: 9, every: 1s } { carry total: 0"
            + " then months.total + 1  wait month: signal('end') with { timeout: 30d,"
            + " ends_with_steps: true } while { %s } }")
        .formatted(steps);
  }

  private static Stream<Case> ofStarts() {
    String pay = "workflow pay { input { id: string } %s steps { task credit: x.act %s } }";
    String detached = "workflow paid: pay { id: input.id } ";
    String note = "task note: x.act with { optional: true }";
    String tested = " if paid.status == 'completed' { " + note + " }";
    String account =
        "workflow pay { input { id: string } key input.id  repeat life: until life.round == 1 with"
            + " { max: 9 } { carry sum: 0 then life.sum + 1  wait got: signal('got') with {"
            + " timeout: 1d } } } // intended: R490\n";
    return Stream.of(
        cure(
            LINT,
            "R884.*undo",
            APPLICATION.formatted(
                "key input.id with { on_running: 'replace' } steps { task credit: x.act"
                    + " «¦undo { task recall: x.act }» wait rest: 1m }",
                "accept repeated w 'a later request counts'"),
            "(compensated|cancelled) .*credit|completed .*twice"),
        cure(
            CHECK,
            "R490.*once: 30d",
            APPLICATION.formatted(
                "key input.id «¦with { once: 30d }» steps { " + DEBIT + CREDIT + "}", ""),
            TWICE),
        cure(
            CHECK,
            "R491.*add with \\{ detached: true }",
            steps(detached + "«¦with { detached: true }»", "") + pay.formatted(KEY, ""),
            TWICE),
        cure(
            CHECK,
            "R805.*remove 'detached'",
            steps(detached + "«with { detached: true }¦»" + tested, "") + pay.formatted("", ""),
            "completed (?!.*credit)"),
        cure(
            CHECK,
            "R805.*move the steps that need its end into it",
            steps(detached + "with { detached: true } «" + tested + "¦»", "")
                + pay.formatted(KEY, "«¦" + note + "»"),
            "completed (?!.*credit).*note"),
        cure(
            CHECK,
            "R861.*add the option `on_running",
            steps(
                    FIND + detached + "with { detached: true«¦, on_running: 'skip'» }",
                    "mock got => {}")
                + account,
            TWICE),
        cure(
            LINT,
            "R852.*into a detached workflow",
            steps("«" + REST + "task credit: x.act¦" + detached + "with { detached: true }»", "")
                    .replace("run w { id: id }", "run w " + LOCK)
                + "«¦"
                + pay.formatted(REUSED, REST)
                + "»",
            TWICE));
  }

  private static Stream<Case> ofReusedKeys() {
    String where = DONE.formatted("«¦, where: done.result.request == input.id»");
    String answered = "mock done => { request: 'a' }";
    return Stream.of(
        cure(
            CHECK,
            "R492.*compare it",
            APPLICATION.formatted(REUSED + "steps { " + where + FIND + "}", answered)
                + ANSWER.formatted(", keep: 1d"),
            "completed (?!.*received)"),
        cure(
            LINT,
            "R812.*remove the run",
            APPLICATION
                .formatted(
                    "key input.id with { on_running: 'skip' } steps { "
                        + DONE.formatted(", where: done.result.id == input.id")
                        + FIND
                        + "}",
                    "")
                .replace(
                    "run w { id: id }",
                    "«run w { id: id } with { key: id, on_running: 'skip' }¦» signal w.done { id:"
                        + " id } with { key: id«¦, start: { id: id }» }"),
            "completed (?!.*received)"),
        cure(
            LINT,
            "R852.*on_running: \"wait\"",
            APPLICATION
                .formatted("«¦" + REUSED + "» steps { " + REST + FIND + "}", "")
                .replace("{ id: id }", LOCK),
            TWICE));
  }

  private static Case cure(String command, String advice, String text, String harm) {
    String quoted = text.replace('\'', '"');
    String before = CHANGE.matcher(quoted).replaceAll("$1");
    return new Case(command, advice, before, CHANGE.matcher(quoted).replaceAll("$2"), harm);
  }
}
