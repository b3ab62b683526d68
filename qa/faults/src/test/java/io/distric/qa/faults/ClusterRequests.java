package io.distric.qa.faults;

import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Requests to one namespace of a test cluster. */
record ClusterRequests(ClusterProcesses cluster, String namespace) {

  JsonObject get(String path) {
    return get(0, path);
  }

  JsonObject get(int coordinator, String path) {
    return new JsonObject(send(request(coordinator, path)));
  }

  /** Returns the number of the coordinator that leads a log. */
  int leader(String log) {
    JsonObject group =
        get("cluster/status").getJsonArray("groups").stream()
            .map(JsonObject.class::cast)
            .filter(it -> it.getString("id").equals(log))
            .findFirst()
            .orElseThrow();
    return Integer.parseInt(group.getString("leader").substring(1));
  }

  /** Repeats a request until its answer is complete. */
  JsonObject repeat(HttpRequest.Builder request, Predicate<JsonObject> isComplete) {
    return new JsonObject(send(request, body -> isComplete.test(new JsonObject(body))));
  }

  String post(String path, String type, String body) {
    return send(request(0, path).header("Content-Type", type).POST(BodyPublishers.ofString(body)));
  }

  HttpRequest.Builder request(int coordinator, String path) {
    return HttpRequest.newBuilder(URI.create(cluster.url(coordinator) + "/api/v1/" + path))
        .header("Namespace", namespace)
        .timeout(Duration.ofMinutes(1));
  }

  private String send(HttpRequest.Builder builder) {
    return send(builder, _ -> true);
  }

  /** Repeats the request while a log has no leader, or a coordinator is not connected yet. */
  private String send(HttpRequest.Builder builder, Predicate<String> isComplete) {
    HttpRequest request = builder.build();
    AtomicReference<String> body = new AtomicReference<>();
    LocalCluster.await(
        request.toString(),
        () -> {
          HttpResponse<String> answer = cluster.client().send(request, BodyHandlers.ofString());
          if (answer.statusCode() / 100 != 2 || !isComplete.test(answer.body())) {
            throw new IOException(answer.body());
          }
          body.set(answer.body());
          return true;
        });
    return body.get();
  }
}
