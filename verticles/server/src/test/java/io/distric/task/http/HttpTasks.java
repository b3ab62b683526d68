package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import io.distric.tracing.Tracing;
import io.distric.verticle.outgoing.VertxTransport;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Runs the HTTP tasks of the core with the transport of the server. */
public final class HttpTasks {

  public static final UUID TASK = new UUID(0x8000, 0x8000_0000_0000_0001L);

  public static final Vertx VERTX =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true));

  private HttpTasks() {}

  /** Returns a runner with connections of its own. They end with their servers. */
  public static TaskRunner runner(TaskRegistry tasks) {
    tasks.http().use(new VertxTransport(VERTX));
    return new TaskRunner(tasks, 1 << 20, Tracing.OFF);
  }

  public static Assignment of(String type, String input) {
    return of(type, input, 1, Duration.ofMinutes(1));
  }

  public static Assignment of(String type, String input, int attempt, Duration timeout) {
    return of(type, input, attempt, timeout, null);
  }

  public static Assignment of(
      String type, String input, int attempt, Duration timeout, @Nullable String trace) {
    return of(type, input, attempt, timeout, trace, "key-1");
  }

  static Assignment of(
      String type,
      String input,
      int attempt,
      Duration timeout,
      @Nullable String trace,
      String key) {
    return new Assignment(
        0,
        TASK,
        new UUID(0x8000, 0x8000_0000_0000_0000L),
        "step",
        type,
        attempt,
        "node",
        "node/1",
        System.currentTimeMillis() + timeout.toMillis(),
        key,
        input.getBytes(UTF_8),
        false,
        false,
        trace,
        TaskReferences.NONE,
        null,
        false);
  }

  /**
   * Creates a certificate for some names in keys.p12, and a context that presents and trusts it.
   */
  public static SSLContext tls(Path folder, String names) throws Exception {
    Path file = folder.resolve("keys.p12");
    String password = "password";
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=test"));
    command.addAll(List.of("-ext", "san=" + names, "-storepass", password));
    command.addAll(List.of("-keystore", file.toString()));
    assertEquals(0, new ProcessBuilder(command).start().waitFor());
    KeyStore store = KeyStore.getInstance(file.toFile(), password.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return tls;
  }
}
