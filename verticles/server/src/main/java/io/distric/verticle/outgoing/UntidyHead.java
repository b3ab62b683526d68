package io.distric.verticle.outgoing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the head of an HTTP/1 response that Netty refuses, with the tolerance of the JDK's
 * client. Pure.
 *
 * @param fields the header lines, without those that frame the body
 * @param length the first {@code Content-Length}; negative if there is none
 */
record UntidyHead(String status, List<String> fields, long length, boolean chunked) {

  /** This many bytes of a body show whether it has chunks. */
  static final int SAMPLE_BYTES_MAX = 128;

  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.(?:..|\\d\\s++)([1-9]\\d\\d)");
  private static final Pattern LENGTH = Pattern.compile("([+-]?\\d{1,18})\\s*+(?:,.*)?");
  private static final Pattern CHUNK = Pattern.compile("(\\p{XDigit}{1,15})[ \t]*(?:;.*)?\r\n");
  private static final Pattern CHUNK_BEGINNING =
      Pattern.compile("(?:\\p{XDigit}+[ \t]*(?:;.*)?\r?)?");

  /** Returns null if the status or the length cannot be read. */
  static @Nullable UntidyHead parse(String head) {
    Matcher status = STATUS.matcher(head);
    if (!status.lookingAt()) {
      return null;
    }
    List<String> fields = new ArrayList<>();
    String length = null;
    boolean chunked = false;
    for (String line : status.group(1).startsWith("1") ? List.<String>of() : headerLines(head)) {
      int colon = line.indexOf(':');
      String value = line.substring(colon + 1).strip();
      switch (line.substring(0, Math.max(0, colon)).strip().toLowerCase(Locale.ROOT)) {
        case "" -> {}
        case "content-length" -> length = length == null ? value : length;
        case "transfer-encoding" -> chunked |= value.toLowerCase(Locale.ROOT).contains("chunked");
        default -> fields.add(line);
      }
    }
    Matcher number = LENGTH.matcher(length == null ? "-1" : length);
    return number.matches()
        ? new UntidyHead(status.group(1), fields, Long.parseLong(number.group(1)), chunked)
        : null;
  }

  /** A lone CR discards the line before it. Folds and other control characters become spaces. */
  private static List<String> headerLines(String head) {
    String text =
        head.replaceAll("(?<!\r)\r++\n", "\n")
            .replaceAll("[\r\n][ \t]|[\\p{Cntrl}&&[^\r\n\t]]", " ");
    return Stream.of(text.split("\n"))
        .skip(1)
        .map(line -> line.substring(line.lastIndexOf('\r') + 1))
        .toList();
  }

  /**
   * Returns the head in valid HTTP, or null if more of the body is needed. If the head has both a
   * length and chunks, the body shows which of them is true.
   *
   * @param sample the beginning of the body
   * @param bodiless whether the request has asked only for the head
   */
  @Nullable String tidy(String sample, boolean bodiless) {
    if (length < 0 || !chunked) {
      return write(chunked);
    }
    if (bodiless || status.equals("204") || status.equals("304")) {
      return write(false);
    }
    Matcher chunk = CHUNK.matcher(sample);
    if (chunk.lookingAt()) {
      boolean isWholeBody = chunk.end() == length && sample.length() == length;
      return write(!isWholeBody && Long.parseLong(chunk.group(1), 16) <= length);
    }
    boolean continues = sample.length() < length || sample.endsWith("\r");
    boolean open = sample.length() < SAMPLE_BYTES_MAX && CHUNK_BEGINNING.matcher(sample).matches();
    return open && continues ? null : write(false);
  }

  private String write(boolean withChunks) {
    StringBuilder head = new StringBuilder("HTTP/1.1 " + status + "\r\n");
    fields.forEach(field -> head.append(field).append("\r\n"));
    if (withChunks) {
      head.append("Transfer-Encoding: chunked\r\n");
    } else if (length >= 0) {
      head.append("Content-Length: ").append(length).append("\r\n");
    }
    return head.append("\r\n").toString();
  }
}
