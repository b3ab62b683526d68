package io.distric.dsl.match;

import static io.distric.dsl.match.Judged.COMPILER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.window.WindowHasher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that valid messages need neither the interpreter nor a preview of the windows. */
final class SuspectMessagesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          key c         | t == "in" and w.count > 9 | {'t':'in','c':[1]}         | true
          key c         | t == "in" and w.count > 9 | {'t':'out','c':[1]}        | false
          key c         | s == "in" and w.count > 9 | {'c':[1]}                  | true
          key c         | c.id == 1                 | {'c':{'id':1}}             | false
          on M  key k   | w.count > 9               | {'k':[1]}                  | false
          key t ? c : d | w.count > 9               | {'t':true,'c':1,'d':[1]}   | false
          key c         | w.count == 2 and a > 5    | {'c':1,'a':'9'}            | true
          key c         | t == "in" and a > 5       | {'t':'out','c':1,'a':'9'}  | false
          key c         | a > b                     | {'c':1,'a':'9h','b':'12h'} | true
          key c         | a > b                     | {'c':1,'a':'9h','b':'8h'}  | false
          key c         | a >= b                    | {'c':1,'a':'60m','b':'1h'} | false
          key c         | a > b                     | {'c':1,'a':'9h'}           | false
          """)
  void shouldSuspectOnlyAMessageThatARuleCanRefuse(
      String window, String when, String message, boolean suspect) throws MalformedMessage {
    // given
    String rules =
        """
        message M { k: any }
        window w { %s  over 1h }
        rule first { priority 9  set s = "in" }
        rule r { when %s  emit "x" }
        """
            .formatted(window, when);
    Matcher matcher = COMPILER.compile(Judged.model(rules), 1);
    MessageView view = matcher.newView();
    byte[] json = message.replace('\'', '"').getBytes(UTF_8);
    view.readJson(json, 0, json.length, 0, null);

    // when
    var _ = matcher.windows().request(view, new WindowHasher(new byte[16]));

    // then
    assertEquals(suspect, matcher.windows().isSuspect(view));
  }

  @Test
  void shouldCompareADurationWithOneThatARuleSets() throws MalformedMessage {
    // given
    String rules = "rule first { priority 9  set a = given }  rule r { when a > b  emit \"x\" }";

    // then
    assertEquals("refused /a", Judged.of(rules, "{'given':'9h','b':'12h'}").result());
  }
}
