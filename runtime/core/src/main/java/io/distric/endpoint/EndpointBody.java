package io.distric.endpoint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.source.TextDecoder;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The body of a verified request.
 *
 * @param json the body in JSON
 * @param value the same, parsed
 * @param answer the answer that the sender expects
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EndpointBody(byte[] json, Value value, Answer answer) {

  /** The answer to a request that is not refused. */
  public sealed interface Answer {

    /** The receipt of the message. */
    record Receipt() implements Answer {}

    /** Status 200 without a body. Slack would show a body to the person who has sent a command. */
    record Empty() implements Answer {}

    /** Slack tests the URL, and expects this text back. The request is no message. */
    record Challenge(String text) implements Answer {}

    /** Slack tests the certificate of the server, and expects status 200. This is no message. */
    record CertificateCheck() implements Answer {}
  }

  private static final String FORM = "application/x-www-form-urlencoded";

  /**
   * Reads a body in JSON, or a form.
   *
   * @param length number of valid bytes in the array
   * @throws EndpointRefusal if the body cannot be read
   */
  public static EndpointBody read(
      Endpoint endpoint, RequestHeaders headers, byte[] body, int length) throws EndpointRefusal {
    boolean form = isForm(headers, body, length);
    byte[] json = form ? formAsJson(endpoint, form(body, length)) : Arrays.copyOf(body, length);
    try {
      Value value = LazyJson.parse(json, Json.DEPTH_MAX);
      return new EndpointBody(json, value, answer(endpoint, value, form));
    } catch (MalformedJson e) {
      throw EndpointRefusal.ofPayload(
          "the body is neither valid JSON nor a form: " + e.getMessage());
    }
  }

  /** Returns whether a body is the check of the certificate, which Slack sends unsigned. */
  public static boolean isCertificateCheck(RequestHeaders headers, byte[] body, int length) {
    try {
      return isForm(headers, body, length) && checksCertificate(form(body, length));
    } catch (EndpointRefusal unreadable) {
      return false;
    }
  }

  private static boolean checksCertificate(Value form) {
    return Paths.field(form, "ssl_check").equals(new Value.Text("1"));
  }

  private static Answer answer(Endpoint endpoint, Value payload, boolean form) {
    if (endpoint.signature().scheme() != Endpoint.Scheme.SLACK) {
      return new Answer.Receipt();
    }
    if (Paths.field(payload, "type").equals(new Value.Text("url_verification"))
        && Paths.field(payload, "challenge") instanceof Value.Text(var text)) {
      return new Answer.Challenge(text);
    }
    if (form && checksCertificate(payload)) {
      return new Answer.CertificateCheck();
    }
    return form ? new Answer.Empty() : new Answer.Receipt();
  }

  /**
   * Content-Type is not signed. If it could turn signed JSON into a form, a text inside the JSON
   * could supply any fields.
   */
  private static boolean isForm(RequestHeaders headers, byte[] body, int length) {
    String type = headers.text("content-type");
    if (type == null || !type.toLowerCase(Locale.ROOT).startsWith(FORM)) {
      return false;
    }
    int first = 0;
    // Bytes above 127 are negative, so this also skips a byte order mark.
    while (first < length && body[first] <= ' ') {
      first++;
    }
    return first == length || (body[first] != '{' && body[first] != '[');
  }

  /** Returns the fields as texts. A name that occurs several times has a list of texts. */
  private static Value.Fields form(byte[] body, int length) throws EndpointRefusal {
    Map<String, List<Value>> values = new LinkedHashMap<>();
    int at = 0;
    for (String field : new String(body, 0, length, ISO_8859_1).split("&", -1)) {
      if (!field.isEmpty()) {
        String[] parts = field.split("=", 2);
        String value = parts.length == 1 ? "" : unescaped(parts[1], at + parts[0].length() + 1);
        values
            .computeIfAbsent(unescaped(parts[0], at), _ -> new ArrayList<>())
            .add(new Value.Text(value));
      }
      at += field.length() + 1;
    }
    SequencedMap<String, Value> fields = new LinkedHashMap<>();
    values.forEach(
        (name, all) -> fields.put(name, all.size() == 1 ? all.getFirst() : new Value.Items(all)));
    return new Value.Fields(fields);
  }

  /** A charset in Content-Type does not count, because it is not signed. */
  private static String unescaped(String text, int at) throws EndpointRefusal {
    try {
      // ISO-8859-1 keeps each byte. With UTF-8, URLDecoder would replace invalid ones.
      byte[] bytes = URLDecoder.decode(text, ISO_8859_1).getBytes(ISO_8859_1);
      return TextDecoder.content(bytes, null, true);
    } catch (IllegalArgumentException _) {
      throw EndpointRefusal.ofPayload(
          "the text at byte "
              + at
              + " of the form has a % without two hex digits; write it as %25");
    } catch (IOException _) {
      throw EndpointRefusal.ofPayload(
          "the text at byte " + at + " of the form is not UTF-8; encode the form in UTF-8");
    }
  }

  private static byte[] formAsJson(Endpoint endpoint, Value.Fields form) {
    // GitHub and Slack send JSON as the only field of a form.
    Endpoint.Scheme scheme = endpoint.signature().scheme();
    return (scheme == Endpoint.Scheme.GITHUB || scheme == Endpoint.Scheme.SLACK)
            && Paths.field(form, "payload") instanceof Value.Text(var json)
        ? json.getBytes(UTF_8)
        : Json.write(form);
  }
}
