package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A node with workflows, task types and tables of a shop and of a bank. */
final class ScopedNode implements AutoCloseable {

  private static final String CATALOG =
      """
      tables:
        - {name: blocked, key: card, live: true}
        - {name: salaries, key: card, live: true}
      rules:
        - {id: shop, when: {expr: 'kind in ["shop", "both"]'}, actions: [{workflow: shop_wait}]}
        - {id: bank, when: {expr: 'kind in ["bank", "both"]'}, actions: [{workflow: bank_wait}]}
        - id: tell
          when: {expr: kind == "tell"}
          actions: [{signal: go, to: bank_go, key: {ref: kind}}]
        - {id: end, when: {expr: kind == "end"}, actions: [{cancel: bank_go, key: {ref: kind}}]}
      workflows:
        - {id: shop_wait, tasks: [{id: rest, task: core.sleep, params: {duration: 1h}}]}
        - {id: bank_wait, tasks: [{id: rest, task: core.sleep, params: {duration: 1h}}]}
        - {id: bank_go, key: {ref: input.id}, tasks: [{id: go, wait: {signal: go}}]} # intended: R490
        - {id: shop_fail, tasks: [{id: fail, task: core.fail, params: {retryable: false}}]}
        - {id: bank_fail, tasks: [{id: fail, task: core.fail, params: {retryable: false}}]}
        - {id: shop_work, tasks: [{id: work, task: shop.pack}]}
        - {id: bank_work, tasks: [{id: work, task: bank.pay}]}
        - {id: bank_audit, tasks: [{id: work, task: bank.audit}]}
      """;

  final LocalNode node;
  final String admin;

  ScopedNode(Path dir, String... settings) throws Exception {
    Stream<String> all = Stream.concat(Stream.of("http.insecure", "false"), Stream.of(settings));
    node = LocalNode.start(dir, CATALOG, all.toArray(String[]::new));
    admin = node.node().key().orElseThrow();
  }

  /** Creates a key with arguments of {@code token create}. */
  String key(String arguments) {
    return run(0, admin, "token create " + arguments).out().strip();
  }

  Console run(int code, String key, String command) {
    Console console = new Console();
    String line = command + " --url " + node.node().url() + " --key " + key;
    assertEquals(code, console.run(line), () -> console.out() + console.err());
    return console;
  }

  HttpResponse<String> get(String key, String path) throws Exception {
    return node.get("/api/v1" + path, "X-API-Key", key);
  }

  HttpResponse<String> post(String key, String path, String json) throws Exception {
    return node.post("/api/v1" + path, "application/json", json.getBytes(UTF_8), "X-API-Key", key);
  }

  /** Starts an instance as administrator, and returns its id. */
  String start(String workflow) throws Exception {
    HttpResponse<String> receipt = post(admin, "/workflows/" + workflow + "/run", "{}");
    return LocalNode.object(receipt).getJsonArray("instances").getString(0);
  }

  String status(String instance) throws Exception {
    return LocalNode.object(get(admin, "/instances/" + instance)).getString("status");
  }

  @Override
  public void close() {
    node.close();
  }
}
