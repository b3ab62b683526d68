package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.messages.SignalReply;
import io.distric.workflow.state.steps.Signal;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when the sender of a signal gets its response, and what the response has. */
final class RoundRepliesTest {

  private static final String LOOP =
      """
      repeat r: until r.sum >= 1275 with { max: 99 } {
        carry sum: 0 then r.sum + p.result.n
        wait p: signal("paid")
        task book: t.book { n: p.result.n } after p
        %s
        reply { sum: r.sum }
      }
      """;

  private static final String POLL =
      "repeat polls: until polls.round == 2 %s with { every: 1s, max: 5 } { task ask: t.ask }";

  @Test
  void shouldKeepAReplyForEachSignalOfABurstBeyondTheEnd() {
    // given
    TestWorld world =
        started("wait open: 1s " + LOOP.formatted("").replace("with {", "after open with {"), "");
    IntStream.rangeClosed(1, 50).forEach(n -> pay(world, n));

    // when
    world.advance(1000);
    IntStream.range(0, 50).forEach(_ -> world.advance(1));

    // then
    assertEquals("completed", world.status());
    for (int n = 1; n <= 50; n++) {
      assertEquals("USED {\"sum\":" + n * (n + 1) / 2 + "}", response(world, n));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s",
        "wait w: 1d while { %s }",
        "foreach f: i in [1] { %s }",
        "workflow c: inner  state { n: 1 }"
      })
  void shouldReplyOnlyAtTheEndOfARoundWithFurtherWaits(String frame) {
    // given
    String loop = LOOP.formatted("wait later: 1s after book");
    TestWorld world = started(frame.formatted(loop), "workflow inner { " + loop + " }");
    pay(world, 4);
    assertEquals("PENDING", response(world, 4));

    // when
    world.advance(1000);

    // then
    assertEquals("USED {\"sum\":4}", response(world, 4));
  }

  @Test
  void shouldReplyAfterTheRetryOfAFailedRound() {
    // given
    TestWorld world = started(LOOP.formatted(""), "");
    world.failing.put("book 2", "down");
    List.of(1, 2).forEach(n -> pay(world, n));
    assertEquals("INTERRUPTED", response(world, 2));

    // when
    world.repairAndRetry(null);

    // then
    assertEquals("USED {\"sum\":1}", response(world, 1));
    assertEquals("USED {\"sum\":3}", response(world, 2));
  }

  @Test
  void shouldReplyFromTheRoundThatFinishesTheWorkflow() {
    // given
    TestWorld world = started(LOOP.formatted("finish end: {} after book"), "");

    // when
    pay(world, 7);

    // then
    assertEquals("USED {\"sum\":7}", response(world, 7));
  }

  @Test
  void shouldUseTheReplyOfTheNewVersionAfterAMove() {
    // given
    String loop = LOOP.formatted("wait later: 1s after book");
    TestWorld world = started(loop, "");
    pay(world, 4);

    // when
    world.move("workflow main { " + loop.replace("{ sum:", "{ total:") + " }");
    world.advance(1000);

    // then
    assertEquals("USED {\"total\":4}", response(world, 4));
  }

  @Test
  void shouldGoOnAfterAReplyThatIsTooLarge() {
    // given
    TestWorld world =
        started(LOOP.formatted("").replace("{ sum: r.sum }", "{ a: book.result.a }"), "");
    world.reads.put("book 1", "{'a':'" + "x".repeat(SignalReply.BYTES_MAX) + "'}");

    // when
    List.of(1, 2).forEach(n -> pay(world, n));

    // then
    assertTrue(response(world, 1).startsWith("USED the reply has more than 65536 bytes"));
    assertEquals("USED {}", response(world, 2));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"%1$s", "foreach f: i in [1] after p { %2$s }", "workflow c: inner after p"})
  void shouldNotAnswerInThePauseOfALaterLoop(String frame) {
    // given
    String later = frame.formatted(POLL.formatted("after p"), POLL.formatted(""));
    TestWorld world = started(withState(later), "workflow inner { " + POLL.formatted("") + " }");
    pay(world, 4);
    assertEquals("PENDING", response(world, 4));

    // when
    world.advance(1000);
    world.advance(1);

    // then
    assertEquals("USED {\"sum\":4}", response(world, 4) + " " + state(world));
  }

  @Test
  void shouldAnswerInThePausesOfItsOwnLoopAndOfAParallelOne() {
    // given
    TestWorld world =
        started(withState("").replace("max: 99", "max: 99, every: 1h") + POLL.formatted(""), "");

    // when
    pay(world, 4);

    // then
    assertEquals("USED", response(world, 4));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "wait month: 30d with { ends_with_steps: true } while { %s }"})
  void shouldShowTheNewestValueOfAnInnerLoop(String frame) {
    // given
    String inner =
        LOOP.formatted("")
            .replace("r.sum >= 1275", "r.round == 2")
            .replace("0 then", "o.total then");
    TestWorld world =
        started(
            "repeat o: until o.total > 99 with { max: 9 } { carry total: 0 then r.sum "
                + frame.formatted(inner)
                + " } state { sum: r.sum, last: p.result.n }",
            "");
    world.failing.put("book 5", "down");

    // when
    List.of(1, 2, 4).forEach(n -> pay(world, n));

    // then
    assertEquals("{\"sum\":7,\"last\":4}", state(world));
    pay(world, 5);
    assertEquals("failed down {\"sum\":7,\"last\":4}", world.status() + " " + state(world));
  }

  @Test
  void shouldStoreALargeReplyOnlyForTheLatestSignalsOfARound() {
    // given
    TestWorld world =
        started(
            """
            repeat r: until true with { max: 1 } {
              repeat i: until i.round == 18 with { max: 18 } { wait p: signal("paid") }
              task book: t.book { n: 1 } after i
              reply { a: book.result.a }
            }
            """,
            "");
    world.reads.put("book 1", "{'a':'" + "x".repeat(65_000) + "'}");

    // when
    IntStream.rangeClosed(1, 18).forEach(n -> pay(world, n));

    // then
    assertEquals("USED " + SignalReply.TOO_MANY_COPIES.error(), response(world, 2));
    assertTrue(response(world, 3).startsWith("USED {\"a\":"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldReplyFromACutRoundOnlyIfItCounts(boolean counts) {
    // given
    String rest =
        "undo { task back: t.back } wait rest: 1h after book"
            + (counts ? "" : " task mail: t.mail after rest");
    TestWorld world = started("wait month: 1s while { " + LOOP.formatted(rest) + " }", "");
    pay(world, 4);

    // when
    world.advance(1000);

    // then
    assertEquals("completed", world.status());
    assertEquals(counts ? "USED {\"sum\":4}" : "INTERRUPTED", response(world, 4));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotAnswerWhileTwoLoopsHaveTheSamePayment(boolean isCut) {
    // given
    String inner =
        LOOP.formatted("wait later: signal(\"%s\") after book".formatted(isCut ? "never" : "end"));
    String month = isCut ? "wait e: signal(\"end\") while { " + inner + " }" : inner;
    TestWorld world =
        started(
            "repeat o: until o.total > 9999 with { max: 9 } { carry total: 0 then o.total + (r.sum"
                + " ?? 0) "
                + month
                + " } state { total: o.total, month: r.sum }",
            "");
    pay(world, 2000);

    // when
    world.run(
        new Command.SendSignal(
            world.instance(), "end", TestWorld.json("{}"), "ann", "e", null, List.of()));

    // then
    assertEquals("{\"total\":2000,\"month\":2000}", state(world));
    assertEquals("PENDING {\"sum\":2000}", response(world, 2000));
    world.advance(1);
    assertEquals("USED {\"sum\":2000}", response(world, 2000));
    assertEquals("{\"total\":2000,\"month\":0}", state(world));
  }

  private static String withState(String later) {
    return LOOP.formatted(later).replace("reply { sum: r.sum }", "") + " state { sum: r.sum } ";
  }

  private static TestWorld started(String steps, String others) {
    TestWorld world = new TestWorld("workflow main { " + steps + " } " + others);
    world.start("{}");
    return world;
  }

  private static void pay(TestWorld world, int n) {
    byte[] payload = TestWorld.json("{'n':" + n + "}");
    world.run(
        new Command.SendSignal(world.instance(), "paid", payload, "ann", "k" + n, null, List.of()));
    world.advance(1);
  }

  private static String state(TestWorld world) {
    var engine = world.rig.engine;
    return EngineRig.text(
        Objects.requireNonNull(
            engine.state(engine.lists(), world.instance()).orElseThrow().json()));
  }

  /** Reads from a snapshot, as a coordinator does after its restart. */
  private static String response(TestWorld world, int n) {
    long id = Signal.idOfKey("ann", "k" + n);
    var lists = world.rig.restored().lists();
    SignalFate fate =
        lists
            .fate(world.instance(), world.instance(), id)
            .orElseGet(() -> SignalFate.of(world.end(), id));
    return fate.progress()
        + lists
            .reply(world.instance(), id)
            .map(it -> " " + (it.json() == null ? it.error() : it.json()))
            .orElse("");
  }
}
