package io.distric.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.json.Json;
import io.distric.grpc.v1.Log;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MaskTest {

  private static final String SECRET = "pä ss/w<rd\"0123";

  private final Mask mask = new Mask(List.of(SECRET));

  @ParameterizedTest
  @ValueSource(
      strings = {
        SECRET,
        "p%C3%A4+ss%2Fw%3Crd%220123",
        "p%c3%a4%20ss%2fw%3crd%220123",
        "p\\u00e4 ss/w<rd\\\"0123",
        "pä ss/w&lt;rd&quot;0123",
        "70c3a42073732f773c72642230313233"
      })
  void shouldHideAnEncodedValue(String form) {
    assertEquals(
        "[\"a *** b\",1.50]", mask.inJson("[" + Json.write("a " + form + " b") + ",1.50]"));
  }

  @Test
  void shouldHideAValueInsideBase64() {
    // given
    String header = Base64.getEncoder().encodeToString(("user:" + SECRET).getBytes(UTF_8));

    // then
    assertEquals("\"dXNlcjp***\"", mask.inJson(Json.write(header)));
  }

  @Test
  void shouldHidePartsOnlyInMessages() {
    assertEquals("near ***", mask.inMessage("near pä ss/w<"));
    assertEquals("\"pä ss/w<\"", mask.inJson("\"pä ss/w<\""));
  }

  @Test
  void shouldMaskLogLinesBeforeCuttingThemAndKeepTheLastOnes() {
    // given
    AttemptLog log = new AttemptLog();
    log.hide(mask);

    // when
    log.debug("a".repeat(4000));
    log.info("b".repeat(4000));
    log.warn("c".repeat(4000));
    log.warn("€".repeat(4000));
    log.error("x".repeat(4093) + SECRET);

    // then
    Log kept = log.lines().orElseThrow();
    assertEquals(1, kept.getDropped());
    assertEquals("€".repeat(1365), kept.getLines(2).getText());
    assertTrue(kept.getLines(3).getText().endsWith("x***"));
  }
}
