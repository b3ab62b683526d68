package io.distric.erasure.copies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.command.Erasure;
import io.distric.facts.Forget;
import io.distric.message.SubjectFields;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MentionsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          c-7        | {"label":["customer:c-7"]}          | true
          c-7        | {"reason":"asked for by c-7."}      | true
          c-7        | {"note":"cut off after c-7          | true
          c-7        | {"label":"c-71","search":"c-7-1"}   | false
          7          | {"amount":7,"label":"customer:c-7"} | false
          7          | {"label":"customer:7"}              | true
          Zoë Müller | {"search":"Mrs Zo\\u00eb Müller"}    | true
          other      | {"business_key":"loan-1"}           | true
          other      | {"message":"m-1","x":"\\            | true
          other      | {"business_key":"loan-12"}          | false
          reason     | {"reason": "typo"}                  | false
          100        | {"reason":"100.00 for 100 items"}   | false
          other      | {"reason":"1 item"}                 | false
          other      | {"label":"order:1"}                 | true
          other      | {"reason":"no key '1' is open"}     | true
          """)
  void shouldFindWholeWordsInTheTextsOfJson(String value, String json, boolean expected) {
    // given
    ErasureHints hints =
        new ErasureHints(
            value.length(), value.matches("\\d+"), SubjectFields.NONE, List.of(), List.of());
    Erasure erasure =
        Erasure.of("e", Erasure.Kind.LABEL, "customer", value, "key", 0).withHints(hints.toText());
    Erased erased =
        new Erased(Set.of(), Set.of(new Forget.Message("shop", "m-1")), Set.of("loan-1", "1"));

    // when
    Mentions mentions = new Mentions(erasure, erased);

    // then
    assertEquals(expected, mentions.inTextFrom(0).isInJson(json));
    assertFalse(mentions.inTextFrom(1).isInJson(json));
  }
}
