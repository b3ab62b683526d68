package io.distric.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.Arrays;
import java.util.Locale;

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
    byte[] json =
        form ? formAsJson(endpoint, FormBody.read(body, length)) : Arrays.copyOf(body, length);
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
      return isForm(headers, body, length) && checksCertificate(FormBody.read(body, length));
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

  private static byte[] formAsJson(Endpoint endpoint, Value.Fields form) {
    // GitHub and Slack send JSON as the only field of a form.
    Endpoint.Scheme scheme = endpoint.signature().scheme();
    return (scheme == Endpoint.Scheme.GITHUB || scheme == Endpoint.Scheme.SLACK)
            && Paths.field(form, "payload") instanceof Value.Text(var json)
        ? json.getBytes(UTF_8)
        : Json.write(form);
  }
}
