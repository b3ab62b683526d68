package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.distric.dsl.ast.Model;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import io.distric.dsl.window.WindowHasher;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which messages are tried before windows count them. */
final class PrechecksTest {

  private static final String DECLARATIONS =
      """
      window seen { key card  over 1h }
      decision fee {
        when { n: int, price: decimal, land: string, zone: enum("a", "b"), vip: boolean }
        then { points: int }
        hit first
        row any, < (cap), any, any, any => (bonus)
      }
      decision imported from "d.dmn" { engine "standard" }
      workflow job { task look: core.echo {} }
      """;
  private static final String DMN =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/">
        <decision id="d" name="D">
          <decisionTable hitPolicy="FIRST">
            <input><inputExpression typeRef="number"><text>n</text></inputExpression></input>
            <output name="out"></output>
            <rule><inputEntry><text>5</text></inputEntry><outputEntry><text>1</text></outputEntry></rule>
          </decisionTable>
        </decision>
      </definitions>
      """;
  private static final String FEE = "rule r { reply { fee: fee.points } }";

  private final WindowHasher hasher = new WindowHasher(new byte[16]);
  private MatcherCompiler compiler = new MatcherCompiler(DecoderLimits.STANDARD);
  private Model model = Model.EMPTY;
  private Matcher matcher = compiler.compile(model, 0);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reply { f: fee.points }                               | "n": 1.0, "price": 1.5    | false
          reply { f: fee.points }                               | "n": 1.5                  | true
          reply { f: fee.points }                               | "land": 49                | true
          reply { f: fee.points }                               | "zone": "c"               | true
          reply { f: fee.points }                               | "vip": "yes"              | true
          reply { f: fee.points }                               | "price": 1, "cap": "9"    | true
          reply { f: fee.points }                               | "bonus": 0.5              | true
          when on_sale  reply { f: fee.points }                 | "n": 1.5                  | false
          when seen.count > 9  reply { f: fee.points }          | "n": 1.5                  | true
          shadow true  reply { f: fee.points }                  | "n": 1.5                  | false
          reply { f: imported }                                 | "n": 7                    | false
          reply { f: imported }                                 | "n": "7"                  | true
          when d is present  run job {} with { delay: d }       | "n": 1                    | false
          when d is present  run job {} with { delay: d }       | "d": "1h"                 | false
          when d is present  run job {} with { delay: d }       | "d": "soon"               | true
          run job {} with { start_at: t }                       | "t": "2030-02-28T10:00Z"  | false
          run job {} with { start_at: t }                       | "t": "2030-02-30T10:00Z"  | true
          set d = "1h"  run job {} with { delay: d }            | "n": 1                    | false
          add risk 1  run job {} with { delay: risk * 1h }      | "n": 1                    | false
          run job {} with { delay: seen.count * 1h }            | "n": 1                    | false
          run job {} with { key: k }                            | "n": 1                    | false
          run job {} with { key: k, parallel: 2 }               | "n": 1                    | true
          """)
  void shouldSuspectOnlyAMessageThatARuleCanRefuse(String rule, String fields, boolean suspect)
      throws MalformedMessage {
    apply("rule r { " + rule + " }");

    assertEquals(suspect, isSuspect(fields));
  }

  @Test
  void shouldTryAllMessagesIfThereAreTooManyValuesToTest() throws MalformedMessage {
    String rule = "rule r%1$d { when n == %1$d  run job {} with { delay: timeout * %1$d } }\n";

    apply(IntStream.rangeClosed(2, 1002).mapToObj(rule::formatted).collect(joining()));

    assertTrue(isSuspect("\"n\": 1"));
  }

  @Test
  void shouldFollowChangesOfTheRules() throws MalformedMessage {
    String other = "rule other { reply { a: 1 } }\n";
    apply(other);
    assertFalse(isSuspect("\"n\": 1.5"));
    apply(other + FEE);
    assertTrue(isSuspect("\"n\": 1.5"));
    apply(other.replace("1", "2") + FEE);
    assertTrue(isSuspect("\"n\": 1.5"));
    apply(other);
    assertFalse(isSuspect("\"n\": 1.5"));
  }

  @Test
  void shouldSuspectNothingBeforeTheUpgrade() throws MalformedMessage {
    compiler = compiler.beforeUpgrade();
    apply(FEE);

    assertFalse(isSuspect("\"n\": 1.5"));
  }

  @Test
  void shouldLeaveARefusedMessageOutOfLocalWindows() throws MalformedMessage {
    // given
    apply(FEE + "\nrule s { when seen.count > 9  reply { many: true } }");
    LocalWindows windows = new LocalWindows();
    MessageView view = read(matcher.newView(), json("\"n\": 1.5"));
    view.setFacts(new Facts(windows.count(matcher, view, 0), LiveRows.NONE));
    matcher.match(view, matcher.newMatches());
    assertTrue(view.isRefused());

    // when
    windows.refuse();

    // then
    Value.Fields values = windows.count(matcher, read(view, json("\"n\": 1")), 0);
    assertEquals(Value.Num.of(1), Paths.field(Paths.field(values, "seen"), "count"));
  }

  @Test
  void shouldAllocateNothingForValidFields() throws MalformedMessage {
    // given
    apply(FEE + "\nrule s { run job {} with { key: land, parallel: 2 } }");
    byte[] json =
        json(
            """
            "n": 1, "price": 2.5, "land": "DE", "zone": "b", "vip": true
            """);
    MessageView view = matcher.newView();
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long least = Long.MAX_VALUE;

    // when
    for (int i = 0; i < 10; i++) {
      var _ = matcher.windows().request(read(view, json), hasher);
      long before = threads.getCurrentThreadAllocatedBytes();
      assertFalse(matcher.windows().isSuspect(view));
      least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
    }

    // then
    assertEquals(0, least);
  }

  /** Compiles only the changes, as a node does. */
  private void apply(String rules) {
    ReadResult read =
        new SourceReader()
            .read(new SourceText("a.distric", DECLARATIONS + rules, Map.of("d.dmn", DMN)));
    assertEquals(List.of(), read.diagnostics());
    matcher = compiler.compile(read.model(), 1, RuleChange.between(model, read.model()), matcher);
    model = read.model();
  }

  private boolean isSuspect(String fields) throws MalformedMessage {
    MessageView view = read(matcher.newView(), json(fields));
    var _ = matcher.windows().request(view, hasher);
    return matcher.windows().isSuspect(view);
  }

  private static byte[] json(String fields) {
    return ("{\"card\": \"c\", " + fields + "}").getBytes(UTF_8);
  }

  private static MessageView read(MessageView view, byte[] json) throws MalformedMessage {
    view.readJson(json, 0, json.length, 0, null);
    return view;
  }
}
