package io.distric.qa.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.fixtures.TestAuthority;
import io.distric.qa.fixtures.TestCertificate;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code smtp.send} with a real mail server, whose certificate names only localhost. */
@Tag("all")
final class MailDeliveryTest {

  private static MailNode node;
  private static TestCertificate certificate;
  private static String authorities;

  @TempDir private Path dir;

  @BeforeAll
  static void start(@TempDir Path data, @TempDir Path keys) throws Exception {
    var _ = new TestAuthority(keys).sign("mail", "dns:localhost");
    certificate = new TestCertificate(keys.resolve("mail.pem"), keys.resolve("mail.key"));
    authorities = Files.readString(keys.resolve("authority.pem"));
    node = MailNode.start(data, "secrets.hosts", "mail=https://localhost https://127.0.0.1");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static JsonObject mail(Mailpit server) {
    return MailNode.mail(server.url("localhost"))
        .put("user", "shop")
        .put("authorities", authorities);
  }

  @ParameterizedTest
  @ValueSource(strings = {"smtp", "smtps"})
  void shouldDeliverAnyTextToExactlyItsRecipients(String scheme) throws Exception {
    try (Mailpit server = new Mailpit(dir, scheme, certificate)) {
      // given
      String text =
          "Grüße\n.\nRCPT TO:<eve@example.test>\n" + "line\n".repeat(5000) + "x".repeat(2000);
      String name = "Shop\" <eve@example.test>, \"Bäcker";
      JsonObject mail =
          mail(server)
              .put("from_name", name)
              .put("cc", List.of("bob@example.test", "o'neil+a@example.test"))
              .put("bcc", "log@example.test")
              .put("reply_to", "help@example.test")
              .put("subject", "Prüfung 🎉\r\nBcc: eve@example.test")
              .put("text", text)
              .put("html", "<p>Grüße</p>");

      // when
      JsonObject task = node.send("login", mail);

      // then
      MailNode.assertEnd("completed", task);
      assertEquals(1, server.get("messages").getInteger("total"));
      JsonObject got = server.get("message/latest");
      assertEquals(
          JsonObject.of("Name", name, "Address", "shop@example.test"), got.getJsonObject("From"));
      assertEquals(List.of("ann@example.test"), addresses(got, "To"));
      assertEquals(List.of("bob@example.test", "o'neil+a@example.test"), addresses(got, "Cc"));
      assertEquals(List.of("log@example.test"), addresses(got, "Bcc"));
      assertEquals(List.of("help@example.test"), addresses(got, "ReplyTo"));
      assertEquals("Prüfung 🎉 Bcc: eve@example.test", got.getString("Subject"));
      assertEquals(text, got.getString("Text").replace("\r\n", "\n").strip());
      assertEquals("<p>Grüße</p>", got.getString("HTML").strip());
      assertEquals(
          "<" + got.getString("MessageID") + ">",
          task.getJsonObject("result").getString("message_id"));
    }
  }

  private static List<String> addresses(JsonObject mail, String header) {
    return mail.getJsonArray(header).stream()
        .map(it -> ((JsonObject) it).getString("Address"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"smtp", "smtps"})
  void shouldSendNothingAfterARefusal(String scheme) throws Exception {
    try (Mailpit server = new Mailpit(dir, scheme, certificate)) {
      assertRefused("bad_connection", mail(server).putNull("authorities"));
      assertRefused("bad_connection", mail(server).put("authorities", "no certificate"));
      assertRefused("bad_connection", mail(server).put("server", server.url("127.0.0.1")));
      assertRefused("auth_failed", mail(server).put("user", "other"));
      assertRefused("bad_input", mail(server).put("cc", "bob@other.test"));
      assertEquals(0, server.get("messages").getInteger("total"));
    }
  }

  private static void assertRefused(String code, JsonObject mail) throws Exception {
    JsonObject task = node.send("login", mail);
    MailNode.assertEnd(code, task);
    assertFalse(task.getBoolean("stands"));
  }
}
