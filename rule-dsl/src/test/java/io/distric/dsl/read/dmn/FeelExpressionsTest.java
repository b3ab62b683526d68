package io.distric.dsl.read.dmn;

import static io.distric.dsl.read.dmn.DmnTest.INPUTS;
import static io.distric.dsl.read.dmn.DmnTest.decide;
import static io.distric.dsl.read.dmn.DmnTest.file;
import static io.distric.dsl.read.dmn.DmnTest.literal;
import static io.distric.dsl.read.dmn.DmnTest.table;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests contexts, lists, dates and the operators for ranges. */
class FeelExpressionsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n in [1..2]                         | {"n":2}              | true
          n in ([1..2), > 5, 4)               | {"n":2}              | false
          s in ("a", "b") and b               | {"s":"b","b":true}   | true
          s in ["a", "b"]                     | {}                   | false
          n between 1 and 3 and true          | {"n":3}              | true
          {a: n, b c: a + 1}.b c // a comment | {"n":1}              | 2
          sum([n, 2]) + count([1]) + max(n, 7) | {"n":1}             | 11
          decimal(n, 0) + modulo(-5, 3)       | {"n":2.5}            | 3
          string(n) + "x"                     | {"n":100}            | "100x"
          day > date("2026-01-01")            | {"day":"2026-01-02"} | true
          day = null                          | {"day":"tomorrow"}   | fails
          day + duration("P1M")               | {"day":"2024-01-31"} | "2024-02-29"
          day - duration("PT1H")              | {"day":"2024-01-31"} | "2024-01-30"
          (day - date(2024, 1, 1)).days       | {"day":"2024-03-01"} | 60
          years and months duration(@"2000-03-02", day).years | {"day":"2018-03-01"} | 17
          u - @"2026-01-01T00:00:00Z"         | {"u":"2026-01-02T03:00:00+02:00"} | "P1DT1H"
          time("23:00:00") + @"PT2H"          | {}                   | "01:00:00"
          time(@"2026-07-01T09:00:00@Europe/Berlin") | {}            | "09:00:00@Europe/Berlin"
          time(date and time(u)) + @"PT1H"    | {"u":"2026-07-01T09:00:00@Europe/Berlin"} | "10:00:00@Europe/Berlin"
          {t: time(date and time(u))}         | {"u":"2026-07-01T09:00:00@Etc/UTC"} | {"t":"09:00:00@Etc/UTC"}
          string(time(date and time(u))) + "!" | {"u":"2026-07-01T09:00:00@Europe/Berlin"} | "09:00:00@Europe/Berlin!"
          time(date and time(u)) = @"07:00:00Z" | {"u":"2026-07-01T09:00:00@Europe/Berlin"} | true
          time(date and time(u))              | {"u":"2026-07-01T09:00:00+02:00"} | "09:00:00+02:00"
          date and time(@"2026-01-01", time(date and time(u))) | {"u":"2026-07-01T09:00:00@Europe/Berlin"} | "2026-01-01T09:00:00@Europe/Berlin"
          duration("PT49H") / duration("PT2H") | {}                  | 24.5
          @"P1Y" > @"P11M"                    | {}                   | true
          today()                             | {}                   | "1970-01-01"
          """)
  void shouldComputeListsContextsAndDates(String feel, String message, String result)
      throws Exception {
    String dmn = file(INPUTS + literal("D", feel, ""));

    assertEquals(result, decide(dmn, message));
  }

  @Test
  void shouldRoundSumsWithTinyParts() throws Exception {
    String dmn = file(INPUTS + literal("D", "1 - n ** -360 - n ** -3600", ""));

    assertEquals("1", decide(dmn, "{\"n\":2}"));
  }

  @Test
  void shouldComputeContextsWithTablesAndInvocations() throws Exception {
    String table =
        table("", "x", "", "< 5", "1", ">= 5", "2").replaceAll("</?decision( [^>]*)?>", "");
    String call =
        """
        <invocation><literalExpression><text>rate</text></literalExpression>
          <binding><parameter name="x"/><literalExpression><text>n</text></literalExpression></binding>
        </invocation>
        """;
    String elements =
        """
        <businessKnowledgeModel id="k" name="rate">
          <encapsulatedLogic><formalParameter name="x"/>%s</encapsulatedLogic>
        </businessKnowledgeModel>
        <decision name="D">
          <knowledgeRequirement><requiredKnowledge href="#k"/></knowledgeRequirement>
          <context>
            <contextEntry><variable name="first rate" typeRef="number"/>%s</contextEntry>
            <contextEntry><variable name="next"/><context>
              <contextEntry><literalExpression><text>rate(first rate + 4)</text></literalExpression></contextEntry>
            </context></contextEntry>
          </context>
        </decision>
        """
            .formatted(table, call);

    assertEquals("{\"first rate\":1,\"next\":2}", decide(file(INPUTS + elements), "{\"n\":3}"));
  }

  @Test
  void shouldNotCountNegatedConstantsAsOperations() throws Exception {
    String[] cells = new String[2_000];
    for (int i = 0; i < cells.length; i += 2) {
      cells[i] = "not(\"a\", \"null %s\")".formatted(i);
      cells[i + 1] = "1";
    }
    String dmn = file(table("hitPolicy='COLLECT' aggregation='COUNT'", "s", "", cells));

    assertEquals("1000", decide(dmn, "{}"));
    assertEquals("999", decide(dmn, "{\"s\":\"null 0\"}"));
    assertEquals("0", decide(dmn, "{\"s\":\"a\"}"));
  }
}
