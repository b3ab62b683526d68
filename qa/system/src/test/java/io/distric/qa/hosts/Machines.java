package io.distric.qa.hosts;

import io.distric.qa.fixtures.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Three machines for the commands of a guide. Each is a loopback address with a root folder. Small
 * scripts take the places of sudo, apt, SSH and systemd; the nodes and {@code install} are real.
 * Commands run on the first machine.
 */
final class Machines implements AutoCloseable {

  /** A single node listens on 127.0.0.1, where other tests may use the standard ports. */
  static final String FREE_PORTS = "DISTRIC_HTTP_PORT=0 DISTRIC_PORTS_GRPC=0 DISTRIC_PORTS_TCP=0";

  private static final int COUNT = 3;
  private static final Pattern BLOCK = Pattern.compile("(?s)```text\n(.*?)```");

  private static final String SYSTEMCTL =
      """
      root=$machines/$host
      case $1 in is-*) [ -e "$root/pid" ]; exit ;; esac
      if [ -e "$root/pid" ]; then
        pid=$(cat "$root/pid")
        kill "$pid"
        while grep -qs '^State:.[^Z]' "/proc/$pid/status"; do sleep 0.1; done
      fi
      sed "s|0[.]0[.]0[.]0|$host|; s|: /etc/|: $root/etc/|; s|: /var/lib/|: $root/var/lib/|" \\
        "$root/etc/distric/distric.yaml" >"$root/run.yaml"
      grep -q '^cluster:' "$root/run.yaml" || export DISTRIC_REPLICA_PORT=0 %s
      : >"$root/log"
      distric coordinator --config "$root/run.yaml" >>"$root/log" 2>&1 &
      echo $! >"$root/pid"
      """
          .formatted(FREE_PORTS);

  /** The hosts have the standard ports, so each run needs other addresses. */
  private final String net = "127.73." + new SecureRandom().nextInt(1, 255) + ".";

  private final Path dir;

  Machines(Shell shell, Path dir) throws IOException {
    this.dir = dir;
    for (int n = 1; n <= COUNT; n++) {
      Files.createDirectories(root(n).resolve("run/systemd/system"));
    }
    Files.createSymbolicLink(dir.resolve("service"), root(1).resolve("var/lib/distric/data"));
    String place = "machines='%s' host=${ON_HOST:-%s}\n".formatted(dir, address(1));
    shell.program(
        "sudo",
        place
            + """
            case $1 in
              sh) exec sh "$2" --root "$machines/$host" --user "$(id -un)" ;;
              *) exec "$@" ;;
            esac
            """);
    shell.program(
        "apt",
        place
            + """
            mkdir -p "$machines/$host/var/lib/distric" "$machines/$host/etc/distric"
            cp "$TOP/deploy/packages/debian/distric.yaml" "$machines/$host/etc/distric"
            """);
    shell.program("scp", place + "cp -r \"$3\" \"$machines/${4%:}/\"");
    shell.program("ssh", place + "export ON_HOST=$2; cd \"$machines/$2\"; shift 2; exec \"$@\"");
    shell.program("systemctl", place + SYSTEMCTL);
  }

  /** Returns the blocks of commands of a page, with the names, paths and user of these machines. */
  List<String> commandsOf(Path page) throws IOException {
    return BLOCK
        .matcher(Files.readString(page))
        .results()
        .map(
            block ->
                block
                    .group(1)
                    .replaceAll("n([1-3])\\.example\\.com", net + "$1")
                    .replace("/var/lib/", root(1) + "/var/lib/")
                    .replace("-R distric:", "-R \"$(id -un)\""))
        .toList();
  }

  String address(int n) {
    return net + n;
  }

  void awaitReady(int... numbers) throws IOException {
    for (int n : numbers) {
      Path log = root(n).resolve("log");
      try {
        LocalCluster.await("node " + n, () -> Files.readString(log).contains("is ready"));
      } catch (AssertionError late) {
        throw new AssertionError(Files.readString(log), late);
      }
    }
  }

  /** Sends SIGKILL to the service of a machine, if it runs. */
  void kill(int n) throws IOException {
    Path file = root(n).resolve("pid");
    if (Files.exists(file)) {
      ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
          .ifPresent(ProcessHandle::destroyForcibly);
      Files.delete(file);
    }
  }

  @Override
  public void close() throws IOException {
    for (int n = 1; n <= COUNT; n++) {
      kill(n);
    }
  }

  private Path root(int n) {
    return dir.resolve(address(n));
  }
}
