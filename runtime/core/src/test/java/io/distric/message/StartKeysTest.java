package io.distric.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StartKeysTest {

  private static final List<String> ORIGIN = List.of("default", "shop", "m1");

  @Test
  void shouldKeepItsResultsInAllReleases() {
    String json = "{'b':[1.50,true,null,false],'a':{'c':'ü'}}";
    assertEquals(
        "tk9p4mr0mf1ttx8z69na2ye6rb e6gc2jcz6bhk0wssr4e2bgpwjm",
        key(json) + " " + StartKeys.joined("a", "b"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'a':1,'b':{'c':2,'d':3}} | { 'b' : { 'd' : 3 , 'c' : 2 } , 'a' : 1 }
          {'a':'é/'}                | {'\\u0061':'\\u00e9\\/'}
          [100,1.5,0]               | [1e2,1.50,-0.00]
          [12345678901234567890]    | [1234567890123456789.0e1]
          """)
  void shouldIgnoreTheSpelling(String one, String other) {
    assertEquals(key(one), key(other));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'a':1,'b':2}   | {'a':2,'b':1}
          {'a':1}         | {'a':'1'}
          {'a':null}      | {}
          {'a':{},'b':1}  | {'a':{'b':1}}
          [1,2]           | [2,1]
          [[1],2]         | [[1,2]]
          ['ab','c']      | ['a','bc']
          [10]            | [1]
          [-1]            | [1]
          [true]          | [false]
          """)
  void shouldTellValuesApart(String one, String other) {
    assertNotEquals(key(one), key(other));
  }

  @Test
  void shouldNumberOnlyTheStartsOfOneWorkflowByOneRule() {
    // given
    StartKeys before = keys(ORIGIN, "{}");
    List<String> paid = List.of(before.next("r", "pay"), before.next("r", "pay"));

    // when
    StartKeys after = keys(ORIGIN, "{}");
    String rule = after.next("new", "pay");
    String action = after.next("r", "mail");

    // then
    assertEquals(paid, List.of(after.next("r", "pay"), after.next("r", "pay")));
    assertEquals(4, Set.copyOf(List.of(paid.get(0), paid.get(1), rule, action)).size());
  }

  @Test
  void shouldKeepThePartsOfTheOriginApart() {
    assertNotEquals(key("{}"), keys(List.of("default", "shopm", "1"), "{}").next("r", "w"));
  }

  private static String key(String json) {
    return keys(ORIGIN, json).next("r", "w");
  }

  private static StartKeys keys(List<String> origin, String json) {
    byte[] bytes = ("x" + json.replace('\'', '"') + "x").getBytes(UTF_8);
    return new StartKeys(origin, bytes, 1, bytes.length - 2);
  }
}
