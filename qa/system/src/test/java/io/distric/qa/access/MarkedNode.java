package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Failure;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Log;
import io.distric.grpc.v1.LogLine;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import io.distric.grpc.v1.TaskType;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A node that has {@link #MARK} in each kind of data, and nowhere else. */
final class MarkedNode implements AutoCloseable {

  static final String MARK = "maria_muster";

  private static final String CATALOG =
      """
      table people key card live
      window seen { key card  over 1h }
      schedule yearly "0 2 29 2 *" run plain

      rule opened {
        when kind == "open" and seen.count >= 0
        run account { id: id, name: name }
        emit "opened" { name: name }
        reply { name: name }
      }
      rule told { when kind == "tell"  signal account.go { name: name } with { key: id } }
      rule watched { shadow true  when kind == "open"  emit "watched" }

      workflow plain { task rest: core.noop }
      workflow account {
        defaults { auto_undo: false }
        key input.id // intended: R490
        labels { customer: input.id }
        task copy: core.echo { name: input.name } undo { task back: core.echo { name: input.name } }
        foreach each: item in [input.name] after copy {
          wait go: signal("go") with { payload: { "count?": "int", "name?": "string" } }
        }
        state { name: input.name }
        output { name: input.name }
      }
      workflow echo { task copy: core.echo { name: input.name }  output { name: input.name } }
      workflow broken {
        task copy: core.echo { name: input.name }
        task pay: core.fail { code: "declined", message: input.name, retryable: false } after copy
      }
      workflow flaky {
        task pay: core.fail { message: input.name } with { retry: { attempts: 9, backoff: fixed(1h) } }
      }
      workflow remote { task pay: bank.pay { name: input.name } }
      """;

  final LocalNode node;
  final GrpcClient grpc;
  final String admin;

  /** Maps each word that requests use in place of a generated id to that id. */
  final Map<String, String> ids = new TreeMap<>();

  MarkedNode(Path dir) throws Exception {
    node = LocalNode.start(dir, "rules: []", "http.insecure", "false");
    admin = node.node().key().orElseThrow();
    grpc = new GrpcClient(node.node());
    run(0, admin, "apply -f " + Files.writeString(dir.resolve("marked.distric"), CATALOG));
    LocalCluster.await(
        "the table", () -> call(admin, "GET /tables/people/rows").statusCode() == 200);
    json("PUT /tables/people/rows/c1 {\"name\": \"MARK\"}");
    String message =
        "{\"kind\": \"%s\", \"message_id\": \"%1$s\", \"id\": \"%s\", \"card\": \"c1\", \"name\":"
            + " \"MARK\"}";
    ids.put("OPEN", instanceOf(json("POST /messages " + message.formatted("open", "c-7"))));
    json("POST /messages " + message.formatted("tell", "nobody"));
    ids.put("WAITING", start("account", "c-8", "waits for"));
    ids.put("DONE", start("echo", "", "\"output\":{"));
    ids.put("FLAKY", start("flaky", "", "\"failing\""));
    for (String word : List.of("FAILED", "RETRIED", "REPAIRED", "RESTARTED", "DISCARDED")) {
      ids.put(word, start("broken", "", "\"needs_attention\":true"));
    }
    failOnWorker();
    String bulk =
        "{\"action\": \"retry\", \"filter\": {\"error_text\": \"MARK\"}, \"dry_run\": true}";
    ids.put("BULK", json("POST /bulk-actions " + bulk).getString("bulk_action_id"));
    String webhook =
        "{\"url\": \"%s/none\", \"types\": [\"node.conflict\"]}".formatted(node.node().url());
    ids.put("WEBHOOK", json("POST /webhooks " + webhook).getString("webhook_id"));
  }

  /** Starts an instance, and waits until it shows a text. */
  String start(String workflow, String key, String awaited) {
    String input = "{\"id\": \"%s\", \"name\": \"MARK\"}".formatted(key);
    String id = instanceOf(json("POST /workflows/" + workflow + "/run " + input));
    LocalCluster.await(awaited, () -> call(admin, "GET /instances/" + id).body().contains(awaited));
    return id;
  }

  private static String instanceOf(JsonObject receipt) {
    return receipt.getJsonArray("instances").getString(0);
  }

  /** Only workers can add log lines and the body of an error. */
  private void failOnWorker() throws InterruptedException {
    GrpcClient.Call<CoordinatorMessage> in = new GrpcClient.Call<>();
    var out =
        grpc.<WorkerMessage, CoordinatorMessage>open(
                "distric.v1.Workers", "Connect", admin, CoordinatorMessage.getDefaultInstance(), in)
            .await();
    Hello.Builder hello = Hello.newBuilder().setProtocol(1).setWorker("w").setBoot("1").setSlots(1);
    hello.addTaskTypes(TaskType.newBuilder().setName("bank.pay").setSlots(1));
    var _ = out.write(WorkerMessage.newBuilder().setHello(hello).build());
    String id = start("remote", "", "bank.pay");
    CoordinatorMessage message = in.next();
    while (message.getAssignments().getStartCount() == 0) {
      message = in.next();
    }
    Assignment task = message.getAssignments().getStart(0);
    String details = JsonObject.of("status", MARK, "body", MARK).encode();
    Report.Builder report =
        Report.newBuilder()
            .setTask(task.getTask())
            .setAttempt(task.getAttempt())
            .setFailed(Failure.newBuilder().setCode("bank").setMessage(MARK).setDetails(details))
            .setLog(Log.newBuilder().addLines(LogLine.newBuilder().setText("log of " + MARK)));
    var _ =
        out.write(
            WorkerMessage.newBuilder().setReports(Reports.newBuilder().addReports(report)).build());
    LocalCluster.await(
        "the log", () -> call(admin, "GET /instances/" + id).body().contains("log of"));
    JsonObject failed = json("GET /instances/" + id).getJsonArray("tasks").getJsonObject(0);
    ids.put("LOGGED", id);
    ids.put("TASK", failed.getString("task_instance_id"));
  }

  String id(String word) {
    return Objects.requireNonNull(ids.get(word));
  }

  /** Sends a request in the form of {@link Team#call}, with the words of {@link #ids}. */
  HttpResponse<String> call(String key, String request) {
    String filled = request.replace("MARK", MARK);
    for (Map.Entry<String, String> id : ids.entrySet()) {
      filled = filled.replace(id.getKey(), id.getValue());
    }
    return Team.call(node, key, "", filled);
  }

  JsonObject json(String request) {
    return Team.json(call(admin, request));
  }

  /** Runs a command, and returns all that it has printed. */
  String run(int code, String key, String command) {
    Console console = new Console();
    String line = command + " --url " + node.node().url() + " --key " + key;
    assertEquals(code, console.run(line), () -> command + ": " + console.out() + console.err());
    return console.out() + console.err();
  }

  @Override
  public void close() {
    grpc.close();
    node.close();
  }
}
