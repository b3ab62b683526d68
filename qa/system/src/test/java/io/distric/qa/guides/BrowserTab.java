package io.distric.qa.guides;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Reads a page in Chromium, with the DevTools protocol.
 *
 * @param port a free port for this protocol
 */
record BrowserTab(int port) {

  private static final Path FIND = Path.of("../../config/tools/find-chromium").toAbsolutePath();

  /** Returns the shell command that opens a URL of 127.0.0.1. Other hosts are unreachable. */
  String command(String url) {
    return """
    browser=$('%s')
    "$browser" --headless --disable-gpu --no-first-run --disable-background-networking \
      --disable-component-update --disable-sync --no-proxy-server --user-data-dir=browser \
      --host-resolver-rules='MAP * ~NOTFOUND, EXCLUDE 127.0.0.1' --remote-debugging-port=%d \
      $([ "$(id -u)" != 0 ] || echo --no-sandbox) '%s'
    """
        .formatted(FIND, port, url);
  }

  /** Returns the visible text, which is empty until the page has loaded. */
  String text() throws Exception {
    try (InputStream in = URI.create("http://127.0.0.1:" + port + "/json").toURL().openStream()) {
      for (Object target : new JsonArray(new String(in.readAllBytes(), StandardCharsets.UTF_8))) {
        if (target instanceof JsonObject tab && tab.getString("type").equals("page")) {
          return text(tab.getString("id"));
        }
      }
    }
    return "";
  }

  private String text(String tab) throws Exception {
    Vertx vertx = Vertx.vertx();
    WebSocketClient client = vertx.createWebSocketClient();
    try {
      WebSocket socket =
          client
              .connect(
                  new WebSocketConnectOptions()
                      .setHost("127.0.0.1")
                      .setPort(port)
                      .setURI("/devtools/page/" + tab)
                      .setAllowOriginHeader(false))
              .await();
      Promise<String> answer = Promise.promise();
      socket.textMessageHandler(answer::tryComplete);
      JsonObject read = JsonObject.of("expression", "document.body?.innerText");
      socket
          .writeTextMessage(
              JsonObject.of("id", 1, "method", "Runtime.evaluate", "params", read).encode())
          .await();
      JsonObject reply = new JsonObject(answer.future().await(1, TimeUnit.MINUTES));
      return (String) JsonPointer.from("/result/result/value").queryJsonOrDefault(reply, "");
    } finally {
      client.close().await();
      vertx.close().await();
    }
  }
}
