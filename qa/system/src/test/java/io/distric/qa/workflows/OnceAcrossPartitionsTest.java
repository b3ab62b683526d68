package io.distric.qa.workflows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The starts of a key with {@code once} reach different partitions. */
final class OnceAcrossPartitionsTest {

  /** These partition keys select more than one partition. */
  private static final int KEYS = 8;

  private static final String RULES =
      """
      rule placed { when n is present  run ended { id: id } }
      schedule daily "0 3 1 1 *" run ended { id: "all" }
      workflow ended { key input.id with { once: 1d }  task pay: core.echo }
      workflow open { key "${input.id}/1" with { once: 1d }  wait end: signal("end") }
      workflow failed { key input.id with { once: 1d }  fail no: "no" }
      workflow strict { key input.id with { once: 1d, other_input: "fail" }  task pay: core.echo }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, "rules: []", "coordinate.partitions", "3");
    apply(RULES);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ended", "open", "failed"})
  void shouldSkipWithEachPartitionKey(String workflow) throws Exception {
    assertEquals(1, startEverywhere(workflow, "a").size());
  }

  @Test
  void shouldSkipOverEachRoute() throws Exception {
    String first = instance(run("ended", "k", "{\"id\":\"r\"}"));
    String message = "{\"id\":\"r\",\"n\":1}";

    try (GrpcClient grpc = new GrpcClient(node.node());
        FrameClient tcp = FrameClient.open(node.node())) {
      for (int key = 0; key < KEYS; key++) {
        var request =
            SendRequest.newBuilder().setKey("k" + key).setPayload(ByteString.copyFromUtf8(message));
        var receipt = MessageReceipt.getDefaultInstance();
        var call = grpc.call("distric.v1.Ingest", "Send", "", receipt, List.of(request.build()));
        assertHas(call.next().toString(), first);
        assertHas(tcp.message("message-key: k" + key, message).body(), first);
        assertHas(node.send(message, "Message-Key", "k" + key).body(), first);
      }
    }
  }

  @Test
  void shouldSkipTheRunOfASchedule() throws Exception {
    HttpResponse<String> first = run("ended", "elsewhere", "{\"id\":\"all\"}");
    assertTrue(LocalNode.object(first).getInteger("partition") > 0, first::body);

    assertHas(output("schedule run daily -o json"), instance(first), "\"skipped\"");
  }

  @Test
  void shouldCompareTheInputWithThatInAnotherPartition() throws Exception {
    var _ = instance(run("strict", "k", "{\"id\":\"s\",\"n\":1}"));

    for (int key = 0; key < KEYS; key++) {
      assertHas(run("strict", "k" + key, "{\"n\":1,\"id\":\"s\"}").body(), "\"skipped\"");
      assertHas(
          run("strict", "k" + key, "{\"id\":\"s\",\"n\":2}").body(),
          "\"failed\",\"input_differs\":true");
    }
  }

  @Test
  void shouldKeepTheKeysOfInstancesThatAreOpenWhenOnceIsAdded() throws Exception {
    // given
    String sale = "workflow sale { key input.id %s  wait end: signal(\"end\") }";
    apply(RULES + sale.formatted("with { on_running: \"skip\" }"));
    Set<String> twins = startEverywhere("sale", "t");
    String single = instance(run("sale", "k", "{\"id\":\"u\"}"));

    // when
    apply(RULES + sale.formatted("with { once: 1d }"));
    output("instance cancel " + single);
    output("instance cancel " + twins.iterator().next());

    // then
    assertEquals(Set.of(single), startEverywhere("sale", "u"));
    assertHas(output("instance retry " + twins.iterator().next()), "has used this key");
  }

  private static Set<String> startEverywhere(String workflow, String id) throws Exception {
    Set<String> instances = new HashSet<>();
    Set<Integer> partitions = new HashSet<>();
    for (int key = 0; key < KEYS; key++) {
      HttpResponse<String> receipt = run(workflow, "k" + key, JsonObject.of("id", id).encode());
      instances.add(instance(receipt));
      partitions.add(LocalNode.object(receipt).getInteger("partition"));
    }
    assertTrue(partitions.size() > 1);
    return instances;
  }

  private static HttpResponse<String> run(String workflow, String key, String json)
      throws Exception {
    String path = "/api/v1/workflows/" + workflow + "/run";
    return node.post(path, "application/json", json.getBytes(UTF_8), "Message-Key", key);
  }

  private static String instance(HttpResponse<String> receipt) {
    assertEquals(2, receipt.statusCode() / 100, receipt::body);
    return LocalNode.object(receipt).getJsonArray("instances").getString(0);
  }

  private static void apply(String rules) throws Exception {
    Console console = new Console();
    Path file = Files.writeString(dir.resolve("once.distric"), rules);
    assertEquals(0, console.run("apply -f " + file + " --url " + node.node().url()), console::err);
  }

  private static String output(String command) {
    Console console = new Console();
    var _ = console.run(command + " --url " + node.node().url());
    return console.out() + console.err();
  }

  private static void assertHas(String text, String... parts) {
    List.of(parts).forEach(part -> assertTrue(text.contains(part), text));
  }
}
