package io.distric.dsl.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TextDecoderTest {

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void shouldReadAFileAsItsMarkSays(Charset charset) throws IOException {
    String text = "Zoë😀\uFFFD".repeat(1000);
    assertEquals(text, TextFiles.decode(("\uFEFF" + text).getBytes(charset), "a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32"})
  void shouldNotGuessTheCharsetOfAFileWithoutAMark(Charset charset) {
    // when
    IOException refusal =
        assertThrows(IOException.class, () -> TextFiles.decode("Zoë".getBytes(charset), "a"));

    // then
    assertTrue(refusal.getMessage().contains("without a byte-order mark"), refusal.getMessage());
  }

  @Test
  void shouldNameTheWrongByteAndItsPlace() {
    // given
    byte[] latin1 = "a\nZoë".getBytes(ISO_8859_1);

    // when
    IOException refusal = assertThrows(IOException.class, () -> TextFiles.decode(latin1, "a.csv"));

    // then
    assertEquals(
        "a.csv:2:3 is not UTF-8: the byte 0xEB is not a valid character; save the file as UTF-8",
        refusal.getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {";charset=latin1", "; a=b; Charset=\"ISO-8859-1\"", "; charset=l1, a/b"})
  void shouldReadABodyInItsDeclaredCharset(String parameters) throws IOException {
    byte[] latin1 = "Zoë".getBytes(ISO_8859_1);
    assertEquals("Zoë", TextDecoder.document(latin1, "application/json" + parameters));
  }

  @Test
  void shouldKeepTheMarkOfContent() throws IOException {
    assertEquals("\uFEFFa", TextDecoder.content("\uFEFFa".getBytes(UTF_8), "text/csv", true));
  }

  @Test
  void shouldAcceptHalfACharacterOnlyAtTheEndOfACutBody() throws IOException {
    // given
    byte[] cut = Arrays.copyOf("Zoë".getBytes(UTF_8), 3);

    // then
    assertEquals("Zo", TextDecoder.content(cut, null, false));
    assertThrows(IOException.class, () -> TextDecoder.content(cut, null, true));
  }
}
