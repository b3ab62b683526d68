package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the guide on APIs against a server, and lets its tasks wait for a recent worker. */
@Tag("all")
final class PartnersNodeTest {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```distric \\S+\\n(.*?)^```$");

  @TempDir private Path dir;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer shop;
  private String url;

  @BeforeEach
  void start() throws IOException {
    shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    shop.createContext("/", this::answer);
    shop.start();
    url = "http://127.0.0.1:" + shop.getAddress().getPort() + "/v1";
  }

  @AfterEach
  void stop() {
    shop.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"url SHOP_URL", "url secret(\"shop\")"})
  void shouldRunTheGuide(String setting) throws Exception {
    // given
    Path secrets = Files.createDirectory(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("shop"), url);
    String catalog =
        guide().replace("url SHOP_URL", setting)
            + "message Go match go is present { go: boolean }\n"
            + "rule all { on Go when go run cancel_order { id: 7 } run read_orders run"
            + " export_orders }";
    try (LocalNode node = LocalNode.start(dir, yaml(catalog), "secrets.dir", secrets.toString())) {
      // when
      var ids = LocalNode.object(node.send("{\"go\":true}")).getJsonArray("instances");
      LocalCluster.await("the ends", () -> node.count("completed") + node.count("failed") == 3);

      // then
      String refused = node.instance(ids.getString(0)).encode();
      assertTrue(refused.contains("meets fail_if of connection 'shop'"), refused);
      assertEquals(2, node.count("completed"), requests::toString);
      assertEquals(2, Collections.frequency(requests, "/v1/orders?page=2"));
      assertEquals(2, Collections.frequency(requests, "/v1/exports/7"));

      node.replaceCatalog(yaml(catalog.replace("fail_if result.body.error is present", "")));
      node.send("{\"go\":true}");
      LocalCluster.await("the ends without fail_if", () -> node.count("completed") == 5);
    }
  }

  @Test
  void shouldPassTheStoryOfTheGuide() throws IOException {
    Console console = new Console();
    Path file = Files.writeString(dir.resolve("guide.distric"), guide());
    assertEquals(0, console.run("test -f " + file), () -> console.out() + console.err());
  }

  @Test
  void shouldUseMultipartAndLocationAtARemoteWorker() throws Exception {
    // given
    String catalog =
        """
        rule r { when go run upload }
        workflow upload {
          task send: http.post { url: "%s/exports", multipart: { a: "b" } }
          output { at: send.result.location }
        }
        """
            .formatted(url);
    String port = FreePorts.find(1).getFirst().toString();
    try (LocalNode node =
        LocalNode.start(dir, yaml(catalog), "execute.capacity", "0", "ports.grpc", port)) {
      String id =
          LocalNode.object(node.send("{\"go\":true}")).getJsonArray("instances").getString(0);

      // when
      try (LocalWorker _ = LocalWorker.start("w1", "127.0.0.1:" + port)) {
        LocalCluster.await("the end", () -> node.count("completed") == 1);
      }

      // then
      assertTrue(node.instance(id).encode().contains(url + "/exports/7"));
    }
  }

  private String guide() throws IOException {
    return BLOCK
        .matcher(Files.readString(Path.of("../../docs/workflows/apis.md")))
        .results()
        .map(it -> it.group(1))
        .collect(Collectors.joining())
        .replace("https://sandbox.shop.example/v1", url);
  }

  private String yaml(String catalog) throws IOException {
    Console console = new Console();
    Path file =
        Files.writeString(
            dir.resolve("source.distric"), catalog.replaceAll("(?ms)^test .*?^}$", ""));
    assertEquals(0, console.run("check -f " + file), () -> console.out() + console.err());
    assertEquals(0, console.run("convert --to yaml -f " + file), console::err);
    return console.out();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().toString();
    boolean isFirst = !requests.contains(path);
    requests.add(path);
    var headers = exchange.getResponseHeaders();
    headers.set("Content-Type", "application/json");
    String body =
        switch (path) {
          case "/v1/orders" -> {
            headers.set("Link", "<?page=2>; rel=next");
            yield "{\"orders\":[1]}";
          }
          case "/v1/orders?page=2" -> isFirst ? "{\"ord" : "{\"orders\":[2]}";
          case "/v1/exports" -> {
            headers.set("Location", "/v1/exports/7");
            yield "{}";
          }
          case "/v1/exports/7" -> "{\"rows\":2}";
          default -> "{\"error\":\"refused\"}";
        };
    exchange.sendResponseHeaders(isFirst && path.startsWith("/v1/exports") ? 202 : 200, 0);
    exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    exchange.close();
  }
}
