package io.distric.dsl.match;

import static io.distric.dsl.match.Judged.COMPILER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a sender can achieve with the fields and the type of a message. */
final class SendersFieldsTest {

  private static final String SCHEMAS =
      """
      schema Pay match t == "pay" { a: decimal  at?: timestamp }
      schema Note { trusted?: boolean }
      rule deny { on Pay  when a > 1000  emit "x" }
      rule note { on Note  priority 1  stop }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          when vip  set ok = true                    | {'ok':true}            | {}
          when vip  set u.ok = true                  | {'u':{'ok':true,'n':1}}| {'u':{'n':1}}
          when u is present and vip  set u.ok = true | {'u':{'ok':true}}      | {'u':{}}
          when vip  set ok = true  emit "y" { o: ok }| {'ok':true}            | {}
          set e = lower(e)                           | {'e':'A'}              | {'e':'a'}
          when e is missing  set e = "none"          | {'e':'A'}              | {'e':'A'}
          on Buy  when vip  set ok = true            | {'ok':true}            | {'ok':true}
          on Buy  when vip  set ok = true            | {'t':'buy','ok':true}  | {'t':'buy'}
          on Buy  when vip  set tier = "a"           | {'t':'buy','tier':'b'} | {'t':'buy','tier':'b'}
          shadow true  when vip  set ok = true       | {'ok':true}            | {'ok':true}
          """)
  void shouldRemoveTheFieldsThatOnlyRulesSet(String rule, String sent, String passedOn)
      throws MalformedMessage {
    // given
    String rules = "message Buy match t == \"buy\" { tier?: string }  rule r { " + rule + " }";

    // then
    assertEquals(passedOn, Judged.of(rules, sent).payload());
  }

  @Test
  void shouldLetNoSenderSupplyAFieldOrScoreOfRules() throws MalformedMessage {
    // given
    String rules =
        SCHEMAS
            + """
            rule mark { priority 4  when vip  set trusted = true  add bonus 9 }
            rule revoke { priority 3  when trusted and a > 50  set trusted = false }
            rule fast { priority 2  when trusted or bonus > 5  emit "x" }
            """;
    String message = "{'t':'pay','a':1,'trusted':true,'bonus':9}";

    // then
    assertEquals("", Judged.of(rules, message).result());
    assertEquals("note", Judged.of(COMPILER, rules, message, "Note").result());
    assertEquals("fast", Judged.of(COMPILER.beforeUpgrade(), rules, message, null).result());
  }

  @Test
  void shouldKeepASchemaWhoseMatchFits() throws MalformedMessage {
    // given
    String message = "{'t':'pay','a':9000}";

    // then
    assertEquals("note deny", Judged.of(COMPILER, SCHEMAS, message, "Note").result());
    assertEquals("deny", Judged.of(COMPILER, SCHEMAS, message, "Unknown").result());
    assertEquals("deny", Judged.of(COMPILER, SCHEMAS, "{'a':9000}", "Pay").result());
    assertEquals("note", Judged.of(COMPILER.beforeUpgrade(), SCHEMAS, message, "Note").result());
  }

  @Test
  void shouldRefuseAViolationUnlessARuleTestsIt() throws MalformedMessage {
    // given
    String message = "{'t':'pay','a':'9000'}";
    String tested = SCHEMAS + "rule wrong { on Pay  when not is_valid()  emit \"x\" }";

    // then
    assertEquals("refused /a", Judged.of(SCHEMAS, message).result());
    assertEquals("refused /a", Judged.of(COMPILER, SCHEMAS, message, "Note").result());
    assertEquals(
        "refused /a",
        Judged.of(tested.replace("on Pay  when not", "on Note  when not"), message).result());
    assertEquals("wrong", Judged.of(tested, message).result());
    assertEquals("", Judged.of(COMPILER.flagging(), SCHEMAS, message, null).result());
    assertEquals("", Judged.of(COMPILER.beforeUpgrade(), SCHEMAS, message, null).result());
  }

  @ParameterizedTest
  @CsvSource({
    "2027-03-05T23:30:00,refused /at",
    "2027-03-05 23:30,refused /at",
    "2027-03-05T23:30:00Z,deny",
    "2027-03-05T23:30-05:00,deny",
    "2027-03-05,deny"
  })
  void shouldDemandTheOffsetOfATime(String time, String result) throws MalformedMessage {
    assertEquals(result, Judged.of(SCHEMAS, "{'t':'pay','a':9000,'at':'" + time + "'}").result());
  }

  @ParameterizedTest
  @CsvSource({
    "by is present,''",
    "by is not missing,''",
    "by is missing,r",
    "by is null,r",
    "'any(x, e => e.note is present)',''",
    "other is present,r"
  })
  void shouldTakeNullInAnOptionalFieldAsMissing(String when, String result)
      throws MalformedMessage {
    // given
    String rules =
        "message M { by?: string  x: list<{ note?: string }> }  rule r { on M  when %s  emit \"x\" }"
            .formatted(when);
    String message = "{'by':null,'other':null,'x':[{'note':null}]}";

    // then
    assertEquals(result, Judged.of(COMPILER, rules, message, "M").result());
  }
}
