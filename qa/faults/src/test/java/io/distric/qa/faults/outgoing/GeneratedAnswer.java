package io.distric.qa.faults.outgoing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/**
 * A valid answer with a few random changes. Each character of its bytes is one byte.
 *
 * @param bytes for the number of an HTTP/2 stream
 * @param closes whether the server closes the connection behind it
 * @param refusal the words with which today's release may refuse it, as the changelog says; or
 *     empty
 */
record GeneratedAnswer(
    boolean http2,
    boolean head,
    int status,
    IntFunction<String> bytes,
    boolean closes,
    String refusal) {

  static final String BODY = "{\"first\":true}";

  static final int DATA = 0;
  static final int HEADERS = 1;
  static final int SETTINGS = 4;
  static final int PING = 6;
  static final int END_STREAM = 1;
  static final int END_HEADERS = 4;

  private static final int CONTINUATION = 9;
  private static final String CHUNKED = "Transfer-Encoding: chunked\r\n";
  private static final String ODD_BYTES = " \t\r\n:;,.+-0x\0\1\177\351";

  static GeneratedAnswer http1(SplittableRandom random) {
    int status = pick(random, 200, 200, 201, 401);
    boolean head = random.nextInt(10) == 0;
    int framing = random.nextInt(5);
    boolean chunks = framing < 2;
    String length = "Content-Length: " + BODY.length() + "\r\n";
    String top =
        "HTTP/1.1 %d OK\r\nContent-Type: application/json\r\nX-A: b\r\n%s"
            .formatted(status, List.of(CHUNKED, CHUNKED, length, length, "").get(framing));
    String body = chunks ? "4\r\n{\"fi\r\na\r\nrst\":true}\r\n0\r\n\r\n" : BODY;
    body = head && random.nextBoolean() ? "" : body;
    String before = "";
    String after = "";
    String refusal = "";
    for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
      switch (random.nextInt(9)) {
        case 0 -> top = top.replaceFirst("1\\.1", pick(random, "1.0", "1.2", "1.1 "));
        case 1 -> top = top.replaceFirst(" OK", pick(random, "", "OK", ".2 OK", " Très bien"));
        case 2 -> top += pick(random, CHUNKED, length, "Transfer-Encoding: identity\r\n");
        case 3 -> top += pick(random, ": b", "junk", "X-B: a\rb", "X-B: a\r\n b", "X-B:") + "\r\n";
        case 4 -> top = top.replace("th: ", pick(random, "th: +", "th:  00", "th: -1\r\nX-B: "));
        case 5 -> before += "HTTP/1.1 " + pick(random, 100, 102, 103, 199) + " Wait\r\n\r\n";
        case 6 -> after += pick(random, "\r\n", "<!-- 3 ms -->", "HTTP/1.1 500 No\r\n\r\n");
        case 7 -> top = changeByte(random, top);
        default -> {
          if (chunks && !body.isEmpty() && random.nextInt(3) == 0) {
            body = changeByte(random, body);
            refusal = "a chunk of its body";
          } else {
            body = body.replaceFirst("\r", pick(random, "  \r", ";a=b\r", ";\"\r", "\t\r"));
            body = body.replace("0\r\n\r", pick(random, "0\r\n\r", "0\r\nSum: 1\r\n\r"));
          }
        }
      }
    }
    String all = before + top + "\r\n" + body + after;
    boolean closes = framing == 4 || all.contains("th: -1") || random.nextInt(4) == 0;
    return new GeneratedAnswer(false, head, status, _ -> all, closes, refusal);
  }

  static GeneratedAnswer http2(SplittableRandom random) {
    int status = pick(random, 200, 200, 201, 401);
    String fields = field(":status", "" + status) + field("content-type", "application/json");
    List<String> interim = new ArrayList<>();
    List<String> parts = new ArrayList<>(List.of(BODY.substring(0, 4), BODY.substring(4)));
    String trailers = "";
    String refusal = "";
    for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
      switch (random.nextInt(8)) {
        case 0 -> interim.add(field(":status", pick(random, "100", "102", "103", "199")));
        case 1 -> fields += field("x-a", pick(random, " b", "b ", "\tb", "", " "));
        case 2 -> fields += field("x-b", changeByte(random, "value"));
        case 3 -> fields += field(pick(random, "te", "connection", "X-C", "x c", "x_c"), "gzip");
        case 4 -> fields += field("content-length", pick(random, "14", "9", "0", "+14", "-1", "x"));
        case 5 -> parts.addAll(1, List.of("", "", ""));
        case 6 -> trailers = field("x-sum", pick(random, "1", " 1"));
        default -> {
          fields += field("content-length", "99");
          refusal = "shorter than its Content-Length";
        }
      }
    }
    String block = fields;
    String last = trailers;
    int cut = random.nextBoolean() ? block.length() : random.nextInt(block.length());
    IntFunction<String> bytes = stream -> frames(stream, interim, block, cut, parts, last);
    return new GeneratedAnswer(true, false, status, bytes, false, refusal);
  }

  private static String frames(
      int stream,
      List<String> interim,
      String block,
      int cut,
      List<String> parts,
      String trailers) {
    StringBuilder all = new StringBuilder();
    interim.forEach(fields -> all.append(frame(HEADERS, END_HEADERS, stream, fields)));
    boolean whole = cut == block.length();
    all.append(frame(HEADERS, whole ? END_HEADERS : 0, stream, block.substring(0, cut)));
    all.append(whole ? "" : frame(CONTINUATION, END_HEADERS, stream, block.substring(cut)));
    parts.forEach(part -> all.append(frame(DATA, 0, stream, part)));
    return all
        + (trailers.isEmpty()
            ? frame(DATA, END_STREAM, stream, "")
            : frame(HEADERS, END_HEADERS | END_STREAM, stream, trailers));
  }

  static String frame(int type, int flags, int stream, String payload) {
    ByteBuffer head = ByteBuffer.allocate(9).putInt(payload.length() << 8 | type);
    return new String(head.put((byte) flags).putInt(stream).array(), ISO_8859_1) + payload;
  }

  /** Returns a literal header of HPACK. */
  static String field(String name, String value) {
    return "\0" + (char) name.length() + name + (char) value.length() + value;
  }

  /** Inserts, deletes or replaces one byte. */
  private static String changeByte(SplittableRandom random, String text) {
    int at = random.nextInt(text.length());
    String odd = "" + ODD_BYTES.charAt(random.nextInt(ODD_BYTES.length()));
    return text.substring(0, at)
        + pick(random, odd, odd, "", odd + text.charAt(at))
        + text.substring(at + 1);
  }

  @SafeVarargs
  private static <T> T pick(SplittableRandom random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(head ? "to HEAD: " : "");
    bytes
        .apply(1)
        .chars()
        .forEach(c -> text.append(c < ' ' || c > '~' ? "\\%o".formatted(c) : "" + (char) c));
    return text + (closes ? " and close" : "");
  }
}
