package io.distric.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class MaskTest {

  private static final String SECRET = "k3y/Zq+ &\"é%25\\x<9>=?~w";
  private static final Mask MASK = Mask.NONE.with(SECRET);

  static List<String> forms() {
    String url = URLEncoder.encode(SECRET, UTF_8);
    String json = SECRET.replace("\\", "\\\\").replace("\"", "\\\"");
    return List.of(
        SECRET,
        SECRET.toUpperCase(Locale.ROOT),
        url,
        url.replace("+", "%20").replace("%2F", "/").toLowerCase(Locale.ROOT),
        URLEncoder.encode(url.replace("+", "%20"), UTF_8),
        json,
        json.replace("/", "\\/").replace("é", "\\u00E9").replace("<", "\\u003c"),
        SECRET
            .replace("&", "&amp;")
            .replace("<", "&lt;")
            .replace("\"", "&#034;")
            .replace("/", "&#x2F;"),
        Base64.getEncoder().encodeToString(url.getBytes(UTF_8)),
        HexFormat.of().formatHex(SECRET.getBytes(UTF_8)),
        Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8)),
        Base64.getUrlEncoder().encodeToString(SECRET.getBytes(UTF_8)));
  }

  @ParameterizedTest
  @MethodSource("forms")
  void shouldHideEncodedForms(String form) {
    assertEquals("a *** b ***", MASK.inData("a " + form + " b " + form));
  }

  @Test
  void shouldHideAValueAtEachOffsetInBase64() {
    for (String before : List.of("u:", "us:", "use:")) {
      // given
      String encoded = Base64.getEncoder().encodeToString((before + SECRET + "!").getBytes(UTF_8));

      // when
      String hidden = MASK.inData(encoded);

      // then
      assertTrue(hidden.matches(".{1,6}\\*\\*\\*.{1,5}"), hidden);
    }
  }

  @Test
  void shouldHidePartsOnlyInMessages() {
    // given
    String cut = "key " + SECRET.substring(0, 15) + "…";

    // then
    assertEquals("key ***…", MASK.inMessage(cut));
    assertEquals(cut, MASK.inData(cut));
  }

  @Test
  void shouldHideOverlappingAndShortValues() {
    assertEquals("x***y ***", Mask.NONE.with("Jabq").with("bqJz").with("§").inData("xJabqJzy §"));
  }

  @Test
  void shouldHideUsedValuesInPrintedBytes() {
    // given
    var _ = Mask.NONE.with("first line of a key\nsecond lïne of it");

    // when
    String line = new String(UsedSecrets.hide("ü: second lïne of it\n".getBytes(UTF_8)), UTF_8);

    // then
    assertTrue(line.startsWith("ü: ***"), line);
    assertFalse(line.contains("second"), line);
  }
}
