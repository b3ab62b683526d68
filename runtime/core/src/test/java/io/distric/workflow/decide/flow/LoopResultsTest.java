package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests loops whose results together are larger than the limit of 1 MiB. */
final class LoopResultsTest {

  private static final String LOOP =
      "foreach each: n in input.items { task doc: shop.call  task size: shop.call after doc }";
  private static final String SIX = "{'items':[1,2,3,4,5,6]}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "LOOP output { a: each.result[5].size.n } | {'a':7}",
        "LOOP output { a: length(each.result) } | {'a':6}",
        "LOOP output { a: each.result[0].doc.tags[1], b: each.status } | {'a':'y','b':'completed'}",
        "LOOP output { a: length(each.result[4].doc.text) } | {'a':300000}",
        "foreach all: m in [1] { LOOP } output { a: all.result[0].each[5].size } | {'a':{'n':7}}"
      })
  void shouldKeepOnlyThePartsThatExpressionsRead(String steps, String output) {
    // given
    TestWorld world = world(steps);

    // when
    world.start(SIX);

    // then
    assertEquals(output, world.output());
  }

  @Test
  void shouldFailAsSoonAsTheLimitIsPassedAndRunNothingInARetry() {
    // given
    TestWorld world = world("LOOP output { all: each.result }");

    // when
    world.start(SIX);
    world.retry(null);

    // then
    assertEquals("failed result_too_large", world.status());
    assertEquals(4, Collections.frequency(world.requests, "doc"));
  }

  @Test
  void shouldContinueAfterAMoveToAVersionThatReadsLess() {
    // given
    TestWorld world = world("LOOP output { all: each.result }");
    world.start(SIX);

    // when
    world.move("workflow main { " + LOOP + " output { a: each.result[0].size.n } }");
    world.retry(null);

    // then
    assertEquals("{'a':7}", world.output());
    assertEquals(6, Collections.frequency(world.requests, "doc"));
  }

  @Test
  void shouldRefuseAMoveToAVersionThatReadsPartsThatWereNotKept() {
    // given
    String steps = "LOOP task last: shop.call { n: each.result[0].size.n }";
    TestWorld world = world(steps);
    world.failing.put("last 7", "down");
    world.start(SIX);

    // when
    Outcome moved =
        world.move(
            "workflow main { " + steps.replace("LOOP", LOOP).replace("size.n", "doc") + " }");

    // then
    assertTrue(assertInstanceOf(Outcome.Rejection.class, moved).message().contains("has not kept"));
  }

  private static TestWorld world(String steps) {
    TestWorld world = new TestWorld("workflow main { " + steps.replace("LOOP", LOOP) + " }");
    world.reads.put("doc", "{'tags':['x','y'],'text':'" + "x".repeat(300_000) + "'}");
    world.reads.put("size", "{'n':7}");
    return world;
  }
}
