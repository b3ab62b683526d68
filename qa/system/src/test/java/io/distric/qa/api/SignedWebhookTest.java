package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends signed webhooks to the endpoints of the same node, which check the signatures. */
final class SignedWebhookTest {

  private static final String HMAC =
      "hmac_sha256(secret(\"key\"), header: \"X-Sig\", prefix: \"s=\", encoding: \"base64\")";

  private static final String CATALOG =
      """
      endpoints:
        # intended: R512
        - {name: stripe, verify: 'stripe(secret("hook"))'}
        # intended: R512
        - {name: github, verify: 'github(secret("hook"))'}
        # intended: R512
        - {name: standard, verify: 'standard_webhooks(secret("hook"))'}
        # intended: R512
        - {name: hmac, verify: 'VERIFY', id: false}
      rules:
        - {id: got, when: {expr: text == "Zoë" and ok == 1}, actions: [{emit: got}]}
        - {id: send, when: {expr: t == "send"}, actions: [{workflow: send}]}
        - {id: wrong, when: {expr: t == "wrong"}, actions: [{workflow: wrong}]}
      workflows:
        - id: send
          tasks:
            - {id: stripe, sign: {expr: 'stripe(secret("key"))'}, POST}
            - {id: github, sign: {expr: 'github(secret("key"))'}, POST}
            - {id: standard, sign: {expr: 'standard_webhooks(secret("key"))'}, POST}
            - {id: hmac, sign: {expr: 'HMAC'}, POST}
          output:
            stripe: {ref: stripe.result.status}
            github: {ref: github.result.status}
            standard: {ref: standard.result.status}
            hmac: {ref: hmac.result.status}
        - id: wrong
          tasks:
            - {id: listed, ok: [401], task: notify.webhook, params: {url: {ref: message.url}}}
            - {id: failed, sign: {expr: 'stripe(secret("other"))'}, POST}
          output:
            listed: {ref: listed.result.status}
            status: {ref: failed.error.status}
            body: {ref: failed.error.body.status}
      """
          .replace("VERIFY", HMAC.replace("key", "hook"))
          .replace("HMAC", HMAC)
          .replace(
              "POST",
              "optional: true, task: notify.webhook, params: {url: {ref: message.url}, text: Zoë,"
                  + " ok: 1}");

  @TempDir private static Path dir;
  @TempDir private static Path secrets;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    Files.writeString(secrets.resolve("key"), "whsec_c2lnbmluZyBrZXk=");
    Files.copy(secrets.resolve("key"), secrets.resolve("hook"));
    Files.writeString(secrets.resolve("other"), "another key");
    node =
        LocalNode.start(
            dir,
            CATALOG,
            "secrets.dir",
            secrets.toString(),
            "execute.privateHosts",
            "127.0.0.1",
            "secrets.hosts",
            "key=127.0.0.1,other=127.0.0.1");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"stripe", "github", "standard", "hmac"})
  void shouldPassOnlyTheEndpointWithTheSameScheme(String endpoint) throws Exception {
    // then
    assertEquals(new JsonObject().put(endpoint, 202), output("send", endpoint));
  }

  @Test
  void shouldGiveTheStatusAndTheBodyOfARefusalToExpressions() throws Exception {
    // then
    assertEquals(
        new JsonObject().put("listed", 401).put("status", 401).put("body", 401),
        output("wrong", "stripe"));
  }

  private static JsonObject output(String kind, String endpoint) throws Exception {
    String url = node.node().url() + "/hooks/" + endpoint;
    JsonObject result = node.result(new JsonObject().put("t", kind).put("url", url).encode());
    assertEquals("completed", result.getString("status"), result::encode);
    return result.getJsonObject("output");
  }
}
