package io.distric.qa.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.random.Seed;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors of {@code smtp.send}, their retries and their possible effects. */
final class MailFaultsTest {

  private static MailNode node;

  @BeforeAll
  static void start(@TempDir Path dir) throws Exception {
    node = MailNode.start(dir, "secrets.hosts", "mail=127.0.0.1");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static JsonObject mail(FaultyMailServer server) {
    return MailNode.mail(server.url()).put("tls", false);
  }

  @ParameterizedTest
  @CsvSource({
    "greeting, close, connect_failed, 2, false",
    "greeting, reset, connect_failed, 2, false",
    "greeting, flood, connect_failed, 2, false",
    "greeting, 421 busy, connect_failed, 2, false",
    "EHLO, 250 SIZE 10, bad_input, 1, false",
    "greeting, 220, completed, 1, true",
    "greeting, 554 no service, bad_input, 1, false",
    "EHLO, 451 try again, connect_failed, 2, false",
    "EHLO, 502 unknown command, completed, 1, true",
    "EHLO, 250 size 10, bad_input, 1, false",
    "RCPT, 552 5.5.3 too many recipients, connect_failed, 2, false",
    "RCPT, 552 5.2.2 mailbox full, bad_input, 1, false",
    "RCPT, 550, bad_input, 1, false",
    "DATA, 354, completed, 1, true",
    "DATA, 250 ok, connect_failed, 2, false",
    "., 250, completed, 1, true",
    "., 451, connect_failed, 2, false",
    "., 354 go on, connection_lost, 2, true",
    "MAIL, 530 log in first, auth_failed, 2, false",
    "RCPT, 450 try again, connect_failed, 2, false",
    "RCPT, 550 unknown, bad_input, 1, false",
    "DATA, close, connect_failed, 2, false",
    "., 451 try again, connect_failed, 2, false",
    "., 554 spam, bad_input, 1, false",
    "., close, connection_lost, 2, true",
    "., reset, connection_lost, 2, true",
    "., nonsense, connection_lost, 2, true",
    "QUIT, silence, completed, 1, true",
    "QUIT, close, completed, 1, true",
    "QUIT, reset, completed, 1, true"
  })
  void shouldTellWhetherAMailMayHaveLeft(
      String point, String fault, String end, int attempts, boolean stands) throws Exception {
    try (FaultyMailServer server = new FaultyMailServer(point, fault)) {
      // when
      JsonObject task = node.send("plain", mail(server));

      // then
      MailNode.assertEnd(end, task);
      assertEquals(attempts, task.getInteger("attempt"));
      assertEquals(stands, task.getBoolean("stands"));
      assertTrue(
          server.lines.stream().filter(it -> it.startsWith("Message-ID")).distinct().count() <= 1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "EHLO, 451 try again, connect_failed",
    "STARTTLS, 454 try again, connect_failed",
    "STARTTLS, 502 not here, bad_connection"
  })
  void shouldBeginNoHandshakeAfterARefusal(String point, String fault, String end)
      throws Exception {
    try (FaultyMailServer server = new FaultyMailServer(point, fault)) {
      // when
      JsonObject task = node.send("plain", MailNode.mail(server.url()));

      // then
      MailNode.assertEnd(end, task);
      assertTrue(task.getJsonObject("error").getString("message").contains(fault), task::encode);
      LocalCluster.await("both connections end", () -> server.ended.get() == 2);
      assertEquals(
          List.of("QUIT", "QUIT"),
          server.lines.stream()
              .filter(it -> !it.matches("greeting|EHLO .*|STARTTLS|ended by .*"))
              .toList());
    }
  }

  @Test
  void shouldGreetWithAValidNameOrTheConfiguredOne(@TempDir Path dir) throws Exception {
    try (FaultyMailServer server = new FaultyMailServer("QUIT", "close");
        MailNode named = MailNode.start(dir, "execute.mailHostName", "shop.example.test")) {
      // when
      node.send("plain", mail(server));
      named.send("plain", mail(server).put("text", "EHLO text"));

      // then
      List<String> names = server.lines.stream().filter(it -> it.startsWith("EHLO")).toList();
      assertTrue(
          names.getFirst().matches("EHLO (\\[127\\.0\\.0\\.1]|[\\w.-]+\\.[A-Za-z][\\w-]*)"),
          names::toString);
      assertEquals(List.of("EHLO shop.example.test", "EHLO text"), names.subList(1, names.size()));
    }
  }

  @Tag("all")
  @ParameterizedTest
  @CsvSource({"DATA, connect_timeout, false", "., timeout, true"})
  void shouldCloseTheConnectionToASilentServer(String point, String end, boolean stands)
      throws Exception {
    try (FaultyMailServer server = new FaultyMailServer(point, "silence")) {
      // when
      JsonObject task = node.send("hurried", mail(server));

      // then
      MailNode.assertEnd(end, task);
      assertEquals(stands, task.getBoolean("stands"));
      LocalCluster.await("the connection ends", () -> server.ended.get() == 1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "to, 'ann@example.test, eve@example.test'",
    "cc, 'ann@example.test\nBcc: eve@example.test'",
    "bcc, Ann <eve@example.test>",
    "to, eve%other.test@example.test",
    "from, 'shop@example.test\n'",
    "reply_to, 'a@example.test\rTo: eve@example.test'",
    "to,",
    "text,",
    "tls, no"
  })
  void shouldRefuseInvalidParametersWithoutAConnection(String name, String value) throws Exception {
    try (FaultyMailServer server = new FaultyMailServer("QUIT", "close")) {
      MailNode.assertEnd("bad_input", node.send("plain", mail(server).put(name, value)));
      assertEquals(List.of(), server.lines);
    }
  }

  @Test
  void shouldSendTheSameCommandsAndHeadersForHostileTexts() throws Exception {
    // given
    List<String> parts =
        List.of("\r\n", "\n", "\r", ".", "QUIT", "Bcc: ", "\"", "<", ",", "=?", "ü");
    Random random = new Random(Seed.get());
    List<String> usual = outline("Hello");

    for (int run = 0; run < 20; run++) {
      // when
      String text =
          random.ints(6, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());

      // then
      assertEquals(usual, outline("a" + text), text);
    }
  }

  /** Sends a text in each position. Returns the commands, and the names of the mail's headers. */
  private static List<String> outline(String text) throws Exception {
    try (FaultyMailServer server = new FaultyMailServer("QUIT", "close")) {
      JsonObject mail = mail(server);
      List.of("subject", "from_name", "text", "html").forEach(name -> mail.put(name, text));
      MailNode.assertEnd("completed", node.send("plain", mail));
      List<String> lines = List.copyOf(server.lines);
      int data = lines.indexOf("DATA");
      assertEquals(lines.indexOf("."), lines.lastIndexOf("."), text);
      Stream<String> headers =
          lines.subList(data, lines.indexOf("")).stream()
              .filter(line -> !Character.isWhitespace(line.charAt(0)))
              .map(line -> line.replaceFirst(":.*", ""));
      return Stream.concat(lines.subList(0, data).stream(), headers).toList();
    }
  }

  @Test
  void shouldSendAPasswordOnlyOverTlsToItsHost() throws Exception {
    try (FaultyMailServer server = new FaultyMailServer("QUIT", "close")) {
      // given
      JsonObject login = mail(server).put("user", "shop");
      String otherHost = server.url().replace("127.0.0.1", "localhost");

      // then
      MailNode.assertEnd("bad_input", node.send("login", login));
      MailNode.assertEnd("bad_connection", node.send("login", login.put("tls", true)));
      MailNode.assertEnd("forbidden", node.send("login", login.put("server", otherHost)));
      MailNode.assertEnd("forbidden", node.send("telling", mail(server)));
      assertFalse(server.lines.stream().anyMatch(it -> it.matches("(AUTH|MAIL).*")));
    }
  }

  @Test
  void shouldRefuseAPrivateAddress(@TempDir Path dir) throws Exception {
    try (FaultyMailServer server = new FaultyMailServer("QUIT", "close");
        MailNode guarded = MailNode.start(dir, "execute.httpPrivateAllowed", "false")) {
      MailNode.assertEnd("forbidden", guarded.send("plain", mail(server)));
      assertEquals(List.of(), server.lines);
    }
  }

  @Tag("all")
  @Test
  void shouldRunACommandWithTheSameName(@TempDir Path dir, @TempDir Path commands)
      throws Exception {
    // given
    Path script = Files.writeString(commands.resolve("smtp.send"), "#!/bin/sh\necho own\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));

    try (MailNode other = MailNode.start(dir, "execute.commandsDir", commands.toString())) {
      // when
      JsonObject task = other.send("plain", new JsonObject());

      // then
      assertEquals("own", task.getJsonObject("result").getString("stdout").strip());
    }
  }
}
