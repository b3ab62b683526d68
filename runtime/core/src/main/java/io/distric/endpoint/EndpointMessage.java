package io.distric.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Endpoint.Place;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The message in a verified request.
 *
 * @param json the payload
 * @param id message id, or null
 * @param key partition key, or null
 * @param headers the headers that rules can read
 * @param answer the answer that the sender expects
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EndpointMessage(
    byte[] json,
    @Nullable String id,
    @Nullable String key,
    Map<String, String> headers,
    Answer answer) {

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

  /** Maximum length of an id or key. */
  private static final int LENGTH_MAX = 128;

  private static final String FORM = "application/x-www-form-urlencoded";

  /**
   * Reads a body in JSON, or a form.
   *
   * @param length number of valid bytes in the array
   * @throws EndpointRefusal if the body cannot be read, or lacks the id
   */
  public static EndpointMessage read(
      Endpoint endpoint, RequestHeaders headers, byte[] body, int length) throws EndpointRefusal {
    boolean form = isForm(headers, body, length);
    byte[] json =
        form ? formAsJson(endpoint, FormBody.read(body, length)) : Arrays.copyOf(body, length);
    Value payload = parse(json);
    Answer answer = answer(endpoint, payload, form);
    if (answer instanceof Answer.Challenge || answer instanceof Answer.CertificateCheck) {
      return new EndpointMessage(json, null, null, Map.of(), answer);
    }
    String id = find("message id", endpoint.id(), headers, payload);
    if (id == null && endpoint.requiresId()) {
      throw refusal(
          "the request has no message id: endpoint '%s' needs a text or number in %s"
              .formatted(
                  endpoint.name(),
                  String.join(
                      " or ", endpoint.id().stream().map(EndpointMessage::shown).toList())));
    }
    Map<String, String> passed = new TreeMap<>();
    for (String name : endpoint.headers()) {
      String value = headers.text(name);
      if (value != null) {
        passed.put(name, value);
      }
    }
    return new EndpointMessage(
        json, id, find("partition key", endpoint.key(), headers, payload), passed, answer);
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

  private static Value parse(byte[] json) throws EndpointRefusal {
    try {
      if (Json.parse(json) instanceof Value.Fields payload) {
        return payload;
      }
    } catch (MalformedJson e) {
      throw refusal("the body is neither valid JSON nor a form: " + e.getMessage());
    }
    throw refusal("the body must be a JSON object or a form; an endpoint takes no lists");
  }

  private static @Nullable String find(
      String what, List<Place> places, RequestHeaders headers, Value payload)
      throws EndpointRefusal {
    for (Place place : places) {
      String text =
          switch (place) {
            case Place.Header(var name) -> headers.text(name);
            case Place.Field(var path) ->
                text(Paths.all(payload, FieldPaths.steps(path.field()))[0]);
          };
      if (text == null) {
        continue;
      }
      if (text.length() > LENGTH_MAX) {
        throw refusal(
            "the %s in %s has %d characters, but %d are allowed"
                .formatted(what, shown(place), text.length(), LENGTH_MAX));
      }
      return text;
    }
    return null;
  }

  private static @Nullable String text(Value value) {
    if (value instanceof Value.Text(var text)) {
      return text.isEmpty() ? null : text;
    }
    return value instanceof Value.Num ? Json.text(value) : null;
  }

  private static String shown(Place place) {
    return switch (place) {
      case Place.Header(var name) -> "the header " + name;
      case Place.Field(var path) -> "the field " + ExpressionPrinter.path(path);
    };
  }

  private static EndpointRefusal refusal(String detail) {
    Problem problem = ProblemCode.BAD_ENDPOINT_PAYLOAD.problem(detail);
    return new EndpointRefusal(EndpointRefusal.Reason.BAD_PAYLOAD, problem);
  }
}
