package io.distric.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.value.Value;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** Reads {@code application/x-www-form-urlencoded}. */
final class FormBody {

  private FormBody() {}

  /** Returns the fields as texts. A name that occurs several times has a list of texts. */
  static Value.Fields read(byte[] body, int length) throws EndpointRefusal {
    Map<String, List<Value>> values = new LinkedHashMap<>();
    int from = 0;
    while (from < length) {
      int end = find(body, '&', from, length);
      int equals = find(body, '=', from, end);
      if (end > from) {
        values
            .computeIfAbsent(decode(body, from, equals), _ -> new ArrayList<>())
            .add(new Value.Text(decode(body, Math.min(equals + 1, end), end)));
      }
      from = end + 1;
    }
    SequencedMap<String, Value> fields = new LinkedHashMap<>();
    values.forEach(
        (name, all) -> fields.put(name, all.size() == 1 ? all.getFirst() : new Value.Items(all)));
    return new Value.Fields(fields);
  }

  private static int find(byte[] body, char sign, int from, int to) {
    int at = from;
    while (at < to && body[at] != sign) {
      at++;
    }
    return at;
  }

  private static String decode(byte[] body, int from, int to) throws EndpointRefusal {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(to - from);
    int at = from;
    while (at < to) {
      if (isEscape(body, at, to)) {
        bytes.write(
            HexFormat.fromHexDigit(body[at + 1]) << 4 | HexFormat.fromHexDigit(body[at + 2]));
        at += 3;
      } else {
        bytes.write(body[at] == '+' ? ' ' : body[at]);
        at++;
      }
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.toByteArray())).toString();
    } catch (CharacterCodingException e) {
      throw EndpointRefusal.ofPayload("the text at byte " + from + " of the form is not UTF-8");
    }
  }

  /** As in browsers, a percent sign without two hexadecimal digits is an ordinary character. */
  private static boolean isEscape(byte[] body, int at, int to) {
    return body[at] == '%'
        && at + 2 < to
        && HexFormat.isHexDigit(body[at + 1])
        && HexFormat.isHexDigit(body[at + 2]);
  }
}
