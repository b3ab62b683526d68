package io.distric.qa.released;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The effects and undos that the instances of a sample still have to send.
 *
 * @param expected the requests; those with the same {@code n} in their body must keep this order
 * @param usedKeys the idempotency keys that were sent before the sample was written
 * @param unordered the values of {@code n} whose requests can come in any order
 */
record SampleLedger(List<Request> expected, Set<String> usedKeys, Set<Integer> unordered) {

  /** Customers take turns here, and either can begin. */
  static final String SLOW_PATH = "/ledger/slow";

  static final String UPLOAD_PATH = "/ledger/upload";

  /** For these paths, the samples list only parts of the bodies. */
  private static final Set<String> PARTLY_LISTED = Set.of(SLOW_PATH, UPLOAD_PATH, "/ledger/save");

  /**
   * A request below {@code /ledger}.
   *
   * @param key the idempotency key; null in an expected request means a new key
   */
  record Request(String path, JsonObject body, String key) {

    int instance() {
      return body.getInteger("n");
    }

    private boolean hasContentOf(Request other) {
      return path.equals(other.path)
          && (PARTLY_LISTED.contains(path)
              ? SampleCheck.contains(body, other.body)
              : body.equals(other.body));
    }
  }

  /** A sample without a ledger expects no request. */
  static SampleLedger of(JsonObject sample) {
    return new SampleLedger(
        sample.getJsonArray("ledger", new JsonArray()).stream()
            .map(JsonObject.class::cast)
            .map(
                it ->
                    new Request(
                        it.getString("path"), it.getJsonObject("body"), it.getString("key")))
            .toList(),
        sample.getJsonArray("used_keys", new JsonArray()).stream()
            .map(String.class::cast)
            .collect(Collectors.toSet()),
        sample.getJsonArray("unordered", new JsonArray()).stream()
            .map(Integer.class::cast)
            .collect(Collectors.toSet()));
  }

  /** Returns how the requests that a server got differ from the expected ones. */
  List<String> differences(List<Request> received) {
    List<Request> wanted = byInstance(expected);
    List<Request> got = byInstance(received);
    if (wanted.size() != got.size()) {
      return List.of(
          "expected %d requests, but got %d: %s".formatted(wanted.size(), got.size(), got));
    }
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < wanted.size(); i++) {
      Request want = wanted.get(i);
      Request request = got.get(i);
      if (!request.hasContentOf(want) || (want.key != null && !want.key.equals(request.key))) {
        differences.add("expected %s, but got %s".formatted(want, request));
      } else if (want.key == null && !isNew(request.key, got)) {
        differences.add("expected a new key in " + request);
      }
    }
    return differences;
  }

  /** The sort is stable, so the requests of each instance keep their order. */
  private List<Request> byInstance(List<Request> requests) {
    return requests.stream()
        .sorted(
            Comparator.comparingInt(Request::instance)
                .thenComparing(it -> isOrdered(it) ? "" : it.path))
        .toList();
  }

  boolean isOrdered(Request request) {
    return !unordered.contains(request.instance());
  }

  private boolean isNew(String key, List<Request> received) {
    return key != null
        && !usedKeys.contains(key)
        && received.stream().filter(it -> key.equals(it.key)).count() == 1;
  }
}
