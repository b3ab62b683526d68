package io.distric.qa.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.NodeProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a mail server with several addresses, on a node whose own name has no domain. */
@Tag("linux")
final class MailAddressesIT {

  private static final String HOSTS =
      """
      127.0.0.2 mail.test
      127.0.0.3 mail.test
      127.0.0.4 mail.test
      127.0.0.1 mail.test localhost
      127.0.0.5 mail.test
      """;

  private static final String CATALOG =
      """
      rule all { when true  run notify {} }
      workflow notify {
        task mail: smtp.send {
          server: "smtp://mail.test:@port", tls: false,
          from: "shop@example.test", to: "ann@example.test", subject: "Hello", text: "Hello"
        } with { timeout: 12s }
      }
      """;

  @Test
  void shouldSendToTheFirstAddressThatGreets(@TempDir Path dir) throws Exception {
    // given: nothing listens at the first address
    try (FaultyMailServer working = new FaultyMailServer("QUIT", "close");
        var busy = new FaultyMailServer("127.0.0.3", working.port(), "greeting", "421 busy");
        var silent = new FaultyMailServer("127.0.0.4", working.port(), "greeting", "silence");
        var unused = new FaultyMailServer("127.0.0.5", working.port(), "QUIT", "close");
        NodeProcess node = start(dir, CATALOG.replace("@port", "" + working.port()));
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpRequest message =
          HttpRequest.newBuilder(URI.create(node.url() + "/api/v1/messages?wait=result"))
              .header("X-API-Key", Files.readString(dir.resolve("data/key")).strip())
              .header("Content-Type", "application/json")
              .POST(BodyPublishers.ofString("{}"))
              .build();

      // when
      String answer = client.send(message, BodyHandlers.ofString()).body();

      // then
      assertTrue(answer.contains("\"completed\""), answer);
      assertEquals(List.of("greeting", "QUIT"), busy.lines.subList(0, 2));
      assertEquals("greeting", silent.lines.getFirst());
      assertEquals("EHLO [127.0.0.1]", working.lines.get(1));
      assertEquals(1, working.lines.stream().filter("."::equals).count());
      assertEquals(List.of(), unused.lines);
    }
  }

  private static NodeProcess start(Path dir, String catalog) throws Exception {
    Path rules = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(rules.resolve("mail.distric"), catalog);
    List<String> java = JavaCommand.forNode();
    java.add("-Djdk.net.hosts.file=" + Files.writeString(dir.resolve("hosts"), HOSTS));
    java.addAll(List.of("-jar", System.getProperty("distric.jar"), "dev"));
    java.addAll(List.of("--http-port=0", "--grpc-port=0"));
    java.addAll(List.of("--data=" + dir.resolve("data"), "--catalog=" + rules));
    return NodeProcess.start(java, dir.resolve("data"));
  }
}
