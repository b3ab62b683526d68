package io.distric.qa.faults.outgoing;

import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.NodeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A node from a jar, with one workflow for each task. It knows only loopback names. */
final class CallingNode implements AutoCloseable {

  private static final String CONNECTIONS =
      """
      connection oauth {
        url "https://partner.test:@h2"
        auth oauth2(token_url: "https://localhost:@tls/token", client_id: "shop",
          client_secret: secret("password"))
      }
      connection mutual {
        url "https://localhost:@mutual"
        authorities secret("authority.pem")
        certificate secret("partner.pem")
        private_key secret("partner.key")
      }
      connection hasty { url "http://127.0.0.1:@plain"  timeout 2s }
      """;

  /** A second attempt shows the exact code, and the undo shows that an effect is possible. */
  private static final String WORKFLOW =
      """
      rule r@n { when n == @n  run w@n {} }
      // intended: R378
      workflow w@n {
        defaults {
          retry: { attempts: 2, backoff: fixed(1ms), on: ["connection_lost"] },
          strict_effects: false
        }
        task send: @task undo { task back: core.noop {} }
        on failure { compensate }
      }
      """;

  /** How a task has ended, and whether its undo has run. */
  record End(JsonObject task, boolean undone) {}

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<String> tasks;
  private final NodeProcess process;
  private final String key;

  /**
   * Starts the node.
   *
   * @param options for the JVM if they begin with {@code -D}, and else for the node
   */
  CallingNode(String jar, Path dir, Partner partner, List<String> tasks, String... options)
      throws IOException {
    this.tasks = tasks;
    Path catalog = Files.createDirectories(dir.resolve("rules"));
    StringBuilder rules = new StringBuilder(CONNECTIONS);
    for (int n = 0; n < tasks.size(); n++) {
      rules.append(WORKFLOW.replace("@n", "" + n).replace("@task", tasks.get(n)));
    }
    Files.writeString(catalog.resolve("calls.distric"), partner.withPorts(rules.toString()));
    Files.writeString(partner.certificates.resolve("password"), "very-secret");
    String hosts = "127.0.0.1 localhost partner.test other.test pay_api\n";
    List<String> java = JavaCommand.forNode();
    java.add("-Djdk.net.hosts.file=" + Files.writeString(dir.resolve("hosts"), hosts));
    java.add("-Djavax.net.ssl.trustStore=" + partner.certificates.resolve("store.p12"));
    java.add("-Djavax.net.ssl.trustStorePassword=changeit");
    List.of(options).stream().filter(it -> it.startsWith("-D")).forEach(java::add);
    java.addAll(List.of("-jar", jar, "dev", "--http-port=0", "--grpc-port=0"));
    java.addAll(List.of("--data=" + dir.resolve("data"), "--catalog=" + catalog));
    java.add("--set=secrets.dir=" + partner.certificates);
    if (jar.equals(System.getProperty("distric.jar"))) {
      java.add("--set=execute.privateHosts=127.0.0.1,localhost,*.test,pay_api");
    }
    List.of(options).stream().filter(it -> !it.startsWith("-D")).forEach(java::add);
    process = NodeProcess.start(java, dir.resolve("data"));
    key = Files.readString(dir.resolve("data/key")).strip();
  }

  /** Runs a task. Returns how it and its undo have ended, without ids and times. */
  String run(String task) throws IOException, InterruptedException {
    JsonObject instance = instance(task, "");
    StringBuilder ends = new StringBuilder(instance.getString("status"));
    for (Object each : instance.getJsonArray("tasks")) {
      JsonObject step = (JsonObject) each;
      step.fieldNames()
          .retainAll(List.of("task_definition_id", "status", "attempt", "result", "error"));
      if (step.getValue("result") instanceof JsonObject result) {
        // 2.0.0 does not have this field.
        result.remove("location");
      }
      ends.append(' ').append(step.encode());
    }
    return ends.toString();
  }

  /** Runs a task that reads {@code message.url}. */
  End call(String task, String url) throws IOException, InterruptedException {
    Map<String, JsonObject> steps = new HashMap<>();
    for (Object each : instance(task, url).getJsonArray("tasks")) {
      JsonObject step = (JsonObject) each;
      steps.put(step.getString("task_definition_id"), step);
      step.fieldNames().retainAll(List.of("status", "result", "error"));
    }
    JsonObject undo = steps.getOrDefault("back", new JsonObject());
    return new End(steps.get("send"), "completed".equals(undo.getString("status")));
  }

  private JsonObject instance(String task, String url) throws IOException, InterruptedException {
    JsonObject message = JsonObject.of("n", tasks.indexOf(task), "url", url);
    JsonObject answer =
        json(
            request("messages?wait=result&timeout=60s")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(message.encode())));
    String id = answer.getJsonArray("results").getJsonObject(0).getString("workflow_instance_id");
    return json(request("instances/" + id));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(process.url() + "/api/v1/" + path))
        .header("X-API-Key", key);
  }

  private JsonObject json(HttpRequest.Builder request) throws IOException, InterruptedException {
    var answer = client.send(request.build(), BodyHandlers.ofString());
    if (answer.statusCode() != 200) {
      throw new AssertionError(answer.body() + process.state());
    }
    return new JsonObject(answer.body());
  }

  @Override
  public void close() {
    client.close();
    process.close();
  }
}
