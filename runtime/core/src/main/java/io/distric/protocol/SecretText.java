package io.distric.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.distric.dsl.expand.SecretCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A text in a JSON object that contains secrets. The object has {@code ***} in their place.
 *
 * <p>To find these texts, an object is computed twice: with {@code ***}, and with the {@link
 * #marker} of each secret. Data is the same in both results, so it cannot pose as a secret.
 *
 * @param pointer position of the text, as JSON Pointer
 * @param parts the pieces of the text, in order
 */
public record SecretText(String pointer, List<Part> parts) {

  /** The first character for private use. As the asterisk, it has no meaning in a URL. */
  private static final char FIRST_MARK = 0xE000;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(Integer.MAX_VALUE)
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .maxStringLength(Integer.MAX_VALUE)
                  .build())
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .build();

  public SecretText {
    parts = List.copyOf(parts);
  }

  /**
   * A piece of a text.
   *
   * @param text the piece itself, or the name of a secret
   */
  public record Part(String text, boolean secret) {}

  /** Returns a replacement for one of several secrets, with the length of {@code ***}. */
  public static String marker(List<String> names, String name) {
    return (char) (FIRST_MARK + names.indexOf(name)) + SecretCalls.HIDDEN.substring(1);
  }

  /**
   * Returns the texts with secrets.
   *
   * @param hidden a JSON object with {@code ***} for each secret
   * @param marked the same object with the markers of the names
   */
  public static List<SecretText> between(byte[] hidden, byte[] marked, List<String> names) {
    List<SecretText> texts = new ArrayList<>();
    try (JsonParser one = JSON.createParser(hidden);
        JsonParser other = JSON.createParser(marked)) {
      for (JsonToken token = one.nextToken(); token != null; token = one.nextToken()) {
        if (other.nextToken() != token) {
          throw new IllegalStateException("internal error: a secret changes the form of a value");
        }
        if (token == JsonToken.VALUE_STRING && !one.getText().equals(other.getText())) {
          String pointer = one.getParsingContext().pathAsPointer().toString();
          texts.add(new SecretText(pointer, parts(one.getText(), other.getText(), names)));
        }
      }
    } catch (IOException e) {
      throw new IllegalStateException("internal error: a computed value is not JSON", e);
    }
    return texts;
  }

  private static List<Part> parts(String hidden, String marked, List<String> names) {
    List<Part> parts = new ArrayList<>();
    int from = 0;
    for (int at = 0; at < hidden.length(); at++) {
      if (hidden.charAt(at) != marked.charAt(at)) {
        if (at > from) {
          parts.add(new Part(hidden.substring(from, at), false));
        }
        parts.add(new Part(names.get(marked.charAt(at) - FIRST_MARK), true));
        from = at + SecretCalls.HIDDEN.length();
      }
    }
    if (from < hidden.length()) {
      parts.add(new Part(hidden.substring(from), false));
    }
    return parts;
  }

  /** Returns the names of the secrets in the text. */
  public List<String> names() {
    return parts.stream().filter(Part::secret).map(Part::text).toList();
  }
}
