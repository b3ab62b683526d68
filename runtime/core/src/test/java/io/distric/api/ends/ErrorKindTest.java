package io.distric.api.ends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ErrorKindTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://bank/api/card/7 answered 402: {"user":"Alder's card declined"} | 402 card declined
          https://bank/x answered 402: CARD_DECLINED for user@down.example, 503 EUR | 402 card declined
          java.net.ConnectException: Connection refused | connect connection refused
          status 502: the carrier does not answer | 502 not answer
          customer 404 not found | customer not found
          Zoë Alder, DE02 1203 0000 | other
          no bad key, no bad file, no bad host, no bad disk or card | no bad key file host disk
          """)
  void shouldKeepOnlyTheStatusAndListedWords(String message, String kind) {
    assertEquals(kind, ErrorKind.of(message));
    assertTrue(ErrorKind.isKind(kind));
    assertFalse(ErrorKind.isKind(message));
  }
}
