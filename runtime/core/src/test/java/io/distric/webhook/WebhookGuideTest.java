package io.distric.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the example in {@code docs/connect/webhooks.md} that verifies a signature. */
@Tag("all")
final class WebhookGuideTest {

  private static final String CALL =
      """

      const [secret, id, timestamp, signature] = process.argv.slice(1);
      const headers = {
        "webhook-id": id, "webhook-timestamp": timestamp, "webhook-signature": signature};
      console.log(verify(secret, headers, require("node:fs").readFileSync(0)));
      """;

  @Test
  void shouldVerifySignaturesAsDocumented() throws Exception {
    // given
    WebhookSecret secret = WebhookSecret.create(new SecureRandom());
    long now = System.currentTimeMillis() / 1000;

    // then
    assertEquals("true", verify(secret, now, "{\"name\":\"Zoë\"}", "{\"name\":\"Zoë\"}"));
    assertEquals("false", verify(secret, now, "{}", "{ }"));
    assertEquals("false", verify(secret, now - 3600, "{}", "{}"));
  }

  private static String verify(WebhookSecret secret, long seconds, String signed, String body)
      throws Exception {
    Matcher example =
        Pattern.compile("(?ms)^```js\n(.*?)^```$")
            .matcher(Files.readString(Path.of("../../docs/connect/webhooks.md")));
    assertTrue(example.find());
    ProcessBuilder node =
        new ProcessBuilder(
            "node",
            "-e",
            example.group(1) + CALL,
            secret.text(),
            "id1",
            Long.toString(seconds),
            secret.sign("id1", seconds, signed));
    Process started = node.redirectErrorStream(true).start();
    // Not an argument, because Java encodes arguments by the locale.
    try (OutputStream in = started.getOutputStream()) {
      in.write(body.getBytes(StandardCharsets.UTF_8));
    }
    return new String(started.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }
}
