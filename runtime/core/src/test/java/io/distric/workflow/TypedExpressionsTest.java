package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.stored.Meanings;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link TestWorld} compares each entry with a replica that was restored from a snapshot. */
final class TypedExpressionsTest {

  private static final int TYPED = EngineFeature.TYPED_EXPRESSIONS.level();

  private static final String WORKFLOW =
      """
      workflow main {
        input {
          early: timestamp, late: timestamp, long: duration, short: duration = 8h, iso: duration,
          wrong: duration, name: string, free: any, byName: map<duration>,
          stays: list<{ from: timestamp, to: timestamp, pause: duration }>
        }
        output { v: (%s) ?? "missing" }
      }
      """;

  private static final String INPUT =
      """
      {'early': '2026-01-01T10:00:00+02:00', 'late': '2026-01-01T09:00:00Z', 'long': '12h',
       'iso': 'PT720M', 'wrong': 'soon', 'name': 'x', 'free': {'a': '12h', 'b': '8h'},
       'byName': {'x': '12h'},
       'stays': [{'from': '2026-01-01', 'to': '2026-01-03', 'pause': '12h'},
                 {'from': '2026-02-01', 'to': '2026-02-02', 'pause': '8h'}]}
      """;

  private static final String EXPRESSIONS =
      """
      input.long > input.short                               | true      | false
      input.late > input.early                               | true      | false
      input.long == input.iso                                | true      | false
      input.long > "8h"                                      | true      | false
      input.long > input.free.b                              | true      | false
      input.long in input.short..input.iso                   | true      | false
      input.iso in [input.long]                              | true      | false
      [input.long] == [input.iso]                            | true      | false
      [input.long] != [input.short]                          | true      | true
      input.stays[*].pause == input.long                     | true      | true
      map(input.stays, s => s.pause) == ["PT12H", "480m"]    | true      | false
      input.late - input.early                               | '1h'      | 'missing'
      input.long + input.short                               | '20h'     | '12h8h'
      input.late + input.free.b                | '2026-01-01T17:00:00Z' | '2026-01-01T09:00:00Z8h'
      [input.long * 2, -input.long, input.long / input.short] | ['1d','-12h',1.5] | [null,null,null]
      max(input.long, input.short)                           | '12h'     | '8h'
      sum(input.stays[*].pause)                              | '20h'     | 'missing'
      sum(input.stays, s => s.to - s.from)                   | '3d'      | 'missing'
      map(input.stays, s => s.pause > input.short)           | [true,false] | [false,false]
      input.stays[*].pause > input.short                     | true      | false
      input.byName[input.name] > input.short                 | true      | false
      (input.free.c ?? input.long) > input.short             | true      | false
      input.stays[-1].to - input.stays[-2].to                | '30d'     | 'missing'
      input.stays[-3]                                        | 'missing' | 'missing'
      [1, 2][-1]                                             | 2         | 'missing'
      duration("P1DT2H")                                     | '26h'     | 'missing'
      input.free.a > input.free.b                            | false     | false
      input.wrong == input.wrong                             | true      | true
      [input.iso, "${input.iso}"]                  | ['PT720M','PT720M'] | ['PT720M','PT720M']
      map(input.stays, s => s.to + ":" + input.name)[0]      | '2026-01-03:x' | '2026-01-03:x'
      map(input.stays, s => substring(s.to, 5))[0]           | '01-03'   | '01-03'
      map(input.stays, s => s.to < "2026-02")                | [true,false] | [true,false]
      """;

  private static final String STEPS =
      """
      workflow main {
        input { pauses: list<duration>, limit: duration }
        configuration { most: duration("PT9H") }
        wait answer: signal("go") with { payload: { worked: "duration" } }
        foreach each: pause in input.pauses {
          task one: core.echo { long: pause > input.limit, pause: pause }
        }
        workflow shift: outer { pause: input.pauses[0] } after answer
        output {
          signal: answer.result.worked > input.limit,
          child: shift.result.inner.pause > input.limit,
          loop: map(each.result, r => r.one.pause > input.limit),
          most: configuration.most
        }
      }
      workflow outer {
        workflow call: inner { pause: input.pause }
        output { inner: call.result }
      }
      workflow inner {
        input { pause: duration }
        output { pause: input.pause }
      }
      """;

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = EXPRESSIONS)
  void shouldUseDeclaredTypesOnlyFromTheirLevelOn(String expression, String typed, String plain) {
    // given
    TestWorld current = new TestWorld(WORKFLOW.formatted(expression), TYPED);
    TestWorld earlier = new TestWorld(WORKFLOW.formatted(expression), TYPED - 1);

    // when
    current.start(INPUT);
    earlier.start(INPUT);

    // then
    assertEquals("{'v':" + typed + "}", current.output());
    assertEquals("{'v':" + plain + "}", earlier.output());
  }

  @ParameterizedTest
  @CsvSource({"7, 2", "8, 0"})
  void shouldCountFromTheEndOnlyWithAMinusSign(int level, int computed) {
    // given
    String workflow =
        """
        workflow main {
          configuration { v: [1, 2][0 - 1] ?? 0 }
          task a: t.a { v: [1, 2][0 - 1] ?? 0 }
          output { v: [[1, 2][input.n - 2] ?? 0, configuration.v, [1, 2][-input.n]] }
        }
        """;
    TestWorld world = new TestWorld(workflow, level);

    // when
    world.start("{'n':1}");

    // then
    assertEquals("{'v':[%1$d,%1$d,2]}".formatted(computed), world.output());
    assertEquals(List.of("a " + computed), world.requests);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          7 | 7 | one true 12h  | {'signal':true,'child':true,'loop':[true],'most':'9h'}
          6 | 7 | one false 12h | {'signal':true,'child':true,'loop':[true],'most':'9h'}
          6 | 6 | one false 12h | {'signal':false,'child':false,'loop':[false]}
          """)
  void shouldFollowTypesThroughStepsAndAcrossAnUpgrade(
      int first, int last, String request, String output) {
    // given
    TestWorld world = new TestWorld(STEPS, first);
    world.reads.put(request, "{'pause':'12h'}");
    world.start("{'pauses': ['12h'], 'limit': '8h'}");
    world.run(new Command.RaiseLevel(last));

    // when
    world.run(signal(world, "{'worked': '12h'}"));

    // then
    assertEquals(List.of(request), world.requests);
    assertEquals(output, world.output());
  }

  @ParameterizedTest
  @CsvSource({
    "6, false, '0,0,0,0,true'",
    "7, false, '2,2,2,2,true'",
    "8, false, '2,0,0,0,true'",
    "9, false, '2,2,2,0,true'",
    "6, true, '2,2,2,0,true'",
    "7, true, '2,2,2,0,true'",
    "8, true, '2,2,2,0,true'"
  })
  void shouldKeepThePositionsOfTheLevelBeforeTheUpgrade(int level, boolean adopted, String output) {
    // given
    String text =
        """
        const LAST = -1
        const XS = [1, 2]
        const PICKED = XS[LAST] ?? 0
        workflow main {
          input { pause: duration }
          wait answer: signal("go")
          output { v: [XS[-1] ?? 0, XS[LAST] ?? 0, PICKED, XS[input.n] ?? 0, input.pause > 1h] }
        }
        """;
    TestWorld world = new TestWorld(text, level);
    if (adopted) {
      world.rig.versions.put(
          "main@2", Meanings.give(TestWorld.read(text).getFirst(), Meaning.CURRENT));
    }
    world.start("{'n': -1, 'pause': 'PT2H'}");
    world.run(new Command.RaiseLevel(EngineFeature.LEVEL_MAX));
    if (adopted) {
      assertEquals(Outcome.Done.DONE, world.move(text));
    }

    // when
    world.run(signal(world, "{}"));

    // then
    assertEquals("{'v':[" + output + "]}", world.output());
  }

  @Test
  void shouldUseTheTypesOfTheChildThatTheInstanceRuns() {
    // given
    String main =
        """
        workflow main {
          wait answer: signal("go")
          workflow call: child { pause: "12h" } after answer
          output { long: call.result.pause > "8h" }
        }
        workflow child { input { pause: %s }  output { pause: input.pause } }
        """;
    TestWorld world = new TestWorld(main.formatted("string"));
    world.start("{}");

    // when
    Outcome moved = world.move(main.formatted("duration"));
    world.run(signal(world, "{}"));

    // then
    assertEquals(Outcome.Done.DONE, moved);
    assertEquals("{'long':true}", world.output());
  }

  @Test
  void shouldKeepTheTypeOfAValueFromThePreviousRound() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              repeat rounds: until rounds.round == 2 with { every: 1s, max: 2 } {
                task use: acme.use { twice: rounds.result.keep.pause * 2 }
                task keep: core.echo { pause: 12h } after use
              }
            }
            """);
    world.reads.put("keep 12h", "{'pause':'12h'}");
    world.start("{}");

    // when
    world.advance(1_000);

    // then
    assertEquals(List.of("use", "keep 12h", "use 1d", "keep 12h"), world.requests);
  }

  @ParameterizedTest
  @CsvSource({"7, completed", "6, failed wait_no_time"})
  void shouldWaitForADurationInIso8601(int level, String status) {
    // given
    TestWorld world = new TestWorld("workflow main { wait pause: input.pause }", level);
    world.start("{'pause': 'PT10S'}");

    // when
    world.advance(10_000);

    // then
    assertEquals(status, world.status());
  }

  private static Command signal(TestWorld world, String payload) {
    return new Command.SendSignal(
        world.instance(), "go", TestWorld.json(payload), "ann", "k", null, List.of());
  }
}
