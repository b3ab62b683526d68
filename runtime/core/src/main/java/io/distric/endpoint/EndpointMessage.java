package io.distric.endpoint;

import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A message in a verified request.
 *
 * @param json the payload
 * @param id message id, or null
 * @param key partition key, or null
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EndpointMessage(byte[] json, @Nullable String id, @Nullable String key) {

  /**
   * Returns the message of an endpoint without {@code each}.
   *
   * @throws EndpointRefusal if the body is no object, or has no valid id or key
   */
  public static EndpointMessage of(Endpoint endpoint, RequestHeaders headers, EndpointBody body)
      throws EndpointRefusal {
    if (!(body.value() instanceof Value.Fields)) {
      throw EndpointRefusal.ofPayload(
          "the body must be a JSON object or a form; an endpoint takes no lists unless it has 'each"
              + " body()'");
    }
    PlaceReader places = new PlaceReader(endpoint, headers, body.value(), "the request");
    PlaceReader.Found id = places.id();
    return new EndpointMessage(body.json(), id == null ? null : id.text(), places.key());
  }

  /**
   * Returns the message of an element that was stored without its request.
   *
   * @throws EndpointRefusal if the element is no object, or has no valid id or key
   */
  public static EndpointMessage ofElement(Endpoint endpoint, RequestHeaders headers, byte[] json)
      throws EndpointRefusal {
    Value element = Json.trusted(json);
    EndpointList.checkObject(element);
    PlaceReader places = new PlaceReader(endpoint, headers, element, "the element");
    PlaceReader.Found id = endpoint.requiresId() ? places.id() : null;
    // An id from the headers names the whole request.
    return new EndpointMessage(
        json, id == null || id.onlyHeaders() ? null : id.text(), places.key());
  }

  /** Returns the headers that rules can read in all messages of a request. */
  public static Map<String, String> passedHeaders(Endpoint endpoint, RequestHeaders headers) {
    Map<String, String> passed = new TreeMap<>();
    for (String name : endpoint.headers()) {
      String value = headers.text(name);
      if (value != null) {
        passed.put(name, value);
      }
    }
    return passed;
  }
}
