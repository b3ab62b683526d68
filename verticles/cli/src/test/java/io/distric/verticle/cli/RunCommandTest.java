package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunCommandTest {

  private static final ConcurrentLinkedQueue<String> SEEN = new ConcurrentLinkedQueue<>();

  /** Records its configuration and closes Vert.x. */
  public static final class Once extends VerticleBase {
    @Override
    public Future<?> start() {
      SEEN.add(config().encode());
      vertx.setTimer(50, later -> vertx.close());
      return Future.succeededFuture();
    }
  }

  @Test
  void shouldPassItsArgumentsToTheLauncher() {
    // given
    SEEN.clear();

    // when
    int exit = new Console().run(List.of("run", Once.class.getName(), "-conf", "{\"a\":1}"));

    // then
    assertEquals(0, exit);
    assertEquals(List.of("{\"a\":1}"), List.copyOf(SEEN));
  }

  @Test
  void shouldReadConfigurationsInYaml(@TempDir Path dir) throws IOException {
    // given
    SEEN.clear();
    Path file =
        Files.writeString(
            dir.resolve("app.yaml"), "http:\n  port: 8081\n  id: 12e4\n  on: [::1]\n");

    // when
    int apart = new Console().run(List.of("run", Once.class.getName(), "-conf", file.toString()));
    int joined = new Console().run(List.of("run", Once.class.getName(), "-conf=" + file));

    // then
    assertEquals(0, apart);
    assertEquals(0, joined);
    String read = "{\"http\":{\"port\":8081,\"id\":\"12e4\",\"on\":[\"::1\"]}}";
    assertEquals(List.of(read, read), List.copyOf(SEEN));
  }

  @Test
  void shouldRefuseAMissingConfiguration() {
    // given
    Console console = new Console();

    // when
    int exit = console.run(List.of("run", Once.class.getName(), "-conf", "no.yaml"));

    // then
    assertEquals(4, exit);
    assertTrue(console.err().contains("no.yaml"), console.err());
  }

  @Test
  void shouldRefuseAnOpenEventBusWithoutTls() {
    // given
    Console console = new Console();

    // when
    int exit =
        console.run(List.of("run", Once.class.getName(), "-cluster", "-cluster-host", "0.0.0.0"));

    // then
    assertEquals(1, exit);
    assertTrue(console.err().contains("-cluster-host = 0.0.0.0 is not a loopback"), console.err());
  }

  @ParameterizedTest
  @CsvSource({
    "run no.Such, 1, name its jar or folder with --class-path",
    "run lib/b.jar no.Such, 1, put quotes around a wildcard",
    "run -cp absent no.Such, 2, which does not exist",
    "run no.Such -cp absent/*, 2, which does not exist",
    "run no.Such --class-path=absent, 2, which does not exist",
    "run no.Such --class-path, 2, needs jars or folders"
  })
  void shouldSayWhyItCannotLoadAVerticle(String command, int code, String message) {
    // given
    Console console = new Console();

    // when
    int exit = console.run(command);

    // then
    assertEquals(code, exit);
    assertTrue(console.err().contains(message), console.err());
  }
}
