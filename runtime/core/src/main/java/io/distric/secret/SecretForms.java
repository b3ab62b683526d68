package io.distric.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The forms in which the value of a secret can appear in the output of others. Immutable. */
final class SecretForms {

  /** Shorter forms and parts would often be found by chance. */
  private static final int PART_MIN = 6;

  private static final int PART_MAX = 12;

  /** Limits the memory for the Base64 of escaped forms. Longer values are keys in PEM. */
  private static final int NESTED_MAX = 1024;

  private final List<EscapedText> wholes;
  private final int wholeLengthMin;

  /** The forms whose parts are found. */
  private final List<String> sources;

  private final int partLength;

  /** Sorted hashes of all parts of the sources. */
  private final int[] parts;

  /** The lines of a value with line breaks that are too short to be found as parts. */
  private final List<String> shortLines;

  SecretForms(String secret) {
    // Servers remove white space around a header.
    String value = secret.isBlank() ? secret : secret.strip();
    byte[] bytes = value.getBytes(UTF_8);
    Set<String> forms = new LinkedHashSet<>();
    forms.add(new String(bytes, ISO_8859_1));
    forms.add(HexFormat.of().formatHex(bytes));
    for (String sent : asSent(value)) {
      forms.addAll(base64(sent.getBytes(UTF_8), Base64.getEncoder()));
      forms.addAll(base64(sent.getBytes(UTF_8), Base64.getUrlEncoder()));
    }
    forms.removeIf(form -> form.length() < PART_MIN);
    forms.add(value);
    this.wholes = forms.stream().map(EscapedText::new).toList();
    this.wholeLengthMin = wholes.stream().mapToInt(EscapedText::lengthMin).min().orElseThrow();
    forms.add(URLEncoder.encode(value, UTF_8).replace("+", "%20"));
    this.sources = List.copyOf(forms);
    this.partLength = Math.clamp(value.length() / 2, PART_MIN, PART_MAX);
    this.parts =
        sources.stream()
            .flatMapToInt(
                form ->
                    IntStream.rangeClosed(0, form.length() - partLength).map(i -> hash(form, i)))
            .sorted()
            .toArray();
    this.shortLines =
        value
            .lines()
            .map(String::strip)
            .filter(line -> line.length() < partLength && !line.equals(value))
            // Brackets, as in JSON, tell nothing.
            .filter(line -> !line.matches("[\\[\\]{},]*"))
            .distinct()
            .toList();
  }

  /** Returns the value as a request can contain it, because servers encode whole requests. */
  private static List<String> asSent(String value) {
    String form = URLEncoder.encode(value, UTF_8);
    String query = form.replace("+", "%20");
    String path = query.replace("%2F", "/").replace("%3A", ":");
    String json = new String(JsonStringEncoder.getInstance().quoteAsString(value));
    return value.length() > NESTED_MAX ? List.of(value) : List.of(value, form, query, path, json);
  }

  /**
   * Returns the Base64 of the bytes alone, and at each of the three offsets in a longer text. The
   * latter forms leave out the characters that also depend on the neighbouring bytes.
   */
  private static List<String> base64(byte[] bytes, Base64.Encoder encoder) {
    List<String> forms = new ArrayList<>();
    forms.add(encoder.encodeToString(bytes));
    for (int offset = 0; offset < 3; offset++) {
      byte[] shifted = new byte[offset + bytes.length];
      System.arraycopy(bytes, 0, shifted, offset, bytes.length);
      int from = Math.ceilDiv(offset * 8, 6);
      forms.add(encoder.encodeToString(shifted).substring(from, shifted.length * 8 / 6));
    }
    return forms;
  }

  private int hash(String text, int from) {
    int hash = 0;
    for (int i = from; i < from + partLength; i++) {
      hash = 131 * hash + text.charAt(i);
    }
    return hash;
  }

  /** Adds the positions at which a text has a whole form. */
  void findWhole(String text, BitSet found) {
    if (text.length() >= wholeLengthMin) {
      wholes.forEach(form -> form.find(text, found));
    }
  }

  /** Adds the positions at which a text has a long part of a form. */
  void findParts(String text, BitSet found) {
    for (int at = 0; at + partLength <= text.length(); at++) {
      if (Arrays.binarySearch(parts, hash(text, at)) >= 0) {
        String part = text.substring(at, at + partLength);
        if (sources.stream().anyMatch(form -> form.contains(part))) {
          found.set(at, at + partLength);
        }
      }
    }
  }

  /** Adds the positions at which a text has a line of the value that {@link #findParts} misses. */
  void findShortLines(String text, BitSet found) {
    for (String line : shortLines) {
      for (int at = text.indexOf(line); at >= 0; at = text.indexOf(line, at + 1)) {
        found.set(at, at + line.length());
      }
    }
  }
}
