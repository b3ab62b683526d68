package io.distric.qa.hosts;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a cluster from the folders of {@code distric cluster init}. Each host is a loopback address
 * with a root folder of its own.
 */
@Tag("all")
final class InstalledClusterIT {

  private static final String WORKFLOW =
      """
      workflow both {
        task first: core.noop
        task tax: shop.tax { amount: 100 }
        output { tax: tax.result.tax }
      }
      """;

  private static final String WORKER =
      """
      import distric
      worker = distric.Worker()
      @worker.task("shop.tax")
      def tax(amount: int) -> dict:
          return {"tax": amount * 19 // 100}
      if __name__ == "__main__":
          worker.run()
      """;

  /** The hosts have the standard ports, so each run needs other addresses. */
  private final String net = "127.72." + new SecureRandom().nextInt(1, 255) + ".";

  @TempDir private Path dir;

  @Test
  @Timeout(600)
  void shouldRunGrowAndRenewACluster() throws Exception {
    try (Shell shell = new Shell(dir)) {
      // given
      shell.run(
          "distric cluster init --coordinators %s1,%1$s2,%1$s3 --workers %1$s5".formatted(net));
      shell.run("distric cluster add-worker --library " + net + 6);
      Files.createSymbolicLink(dir.resolve("service"), root(1).resolve("var/lib/distric/data"));

      // when
      for (int host = 1; host <= 3; host++) {
        start(shell, host, "coordinator", "distric.yaml");
      }
      start(shell, 5, "worker", "worker.yaml");
      startPython(shell);

      // then
      for (int host = 1; host <= 3; host++) {
        awaitLog(shell, host, "is ready");
      }
      assertWorkflowRuns(shell);
      assertWorkerCannotRead(shell);
      assertNamedNodeGetsNoKeyOfTheService(shell);
      assertRenewalIsUsed(shell);
      assertCoordinatorJoins(shell);
    }
  }

  private void assertWorkflowRuns(Shell shell) throws Exception {
    awaitLog(shell, 5, "is ready");
    Files.writeString(dir.resolve("both.distric"), WORKFLOW);
    String output = shell.run("distric apply -f both.distric; distric workflow run both --wait");
    assertTrue(output.matches("(?s).*\"tax\": ?19.*"), output);
    String doctor = shell.run("distric doctor");
    assertTrue(doctor.contains("https://" + net + "1:8080 has no rules yet"), doctor);
  }

  private void assertWorkerCannotRead(Shell shell) throws Exception {
    String answer =
        shell.run(
            """
            cd cluster/%s5
            printf 'GET /api/v1/cluster/status HTTP/1.1\\r\\nHost: a\\r\\nConnection: close\\r\\n\\r\\n' |
              openssl s_client -quiet -connect %1$s1:8080 -cert node.pem -key node.key || true
            """
                .formatted(net));
    assertTrue(answer.contains("HTTP/1.1 403"), answer);
  }

  private void assertNamedNodeGetsNoKeyOfTheService(Shell shell) throws Exception {
    String refusal =
        shell.run(
            "! distric cluster status --url https://%s1:8080 --authorities cluster/authorities.pem"
                .formatted(net));
    assertTrue(refusal.contains("no valid key"), refusal);
  }

  private void assertRenewalIsUsed(Shell shell) throws Exception {
    shell.run("distric cluster renew");
    install(shell, 1);
    String renewed = Files.readString(dir.resolve("cluster/" + net + "1/node.pem"));
    String served = "openssl s_client -connect %s1:8080 </dev/null || true".formatted(net);
    LocalCluster.await("the new certificate", () -> shell.run(served).contains(renewed));
  }

  private void assertCoordinatorJoins(Shell shell) throws Exception {
    shell.run("distric cluster add-coordinator " + net + 4);
    start(shell, 4, "coordinator", "distric.yaml");
    LocalCluster.await(
        "the new coordinator", () -> shell.run("distric cluster nodes").contains(net + 4));
    String status = shell.run("distric cluster add " + net + 4);
    assertTrue(status.contains("," + net + 4), status);
    shell.run(
        "for try in 1 2 3 4 5; do distric cluster drain %s2 && exit; done; exit 1".formatted(net));
  }

  private void start(Shell shell, int host, String role, String settings) throws Exception {
    install(shell, host);
    Path file = root(host).resolve("etc/distric").resolve(settings);
    // The hosts share one machine, so each needs its own address and paths.
    Files.writeString(
        file,
        Files.readString(file)
            .replace("0.0.0.0", net + host)
            .replace(": /", ": " + root(host) + "/"));
    var _ = shell.start("host" + host, "exec distric %s --config '%s'".formatted(role, file));
  }

  private void startPython(Shell shell) throws Exception {
    install(shell, 6);
    Files.writeString(dir.resolve("worker.py"), WORKER);
    String python = shell.run("\"$TOP/config/tools/find-python\" 2>/dev/null").strip();
    String script =
        """
        export PYTHONPATH="$TOP/runtime/clients/python/src"
        exec env $(sed 's|=/|=%1$s/|' %1$s/etc/distric/worker.env) '%2$s' worker.py
        """
            .formatted(root(6), python);
    var _ = shell.start("host6", script);
  }

  private void install(Shell shell, int host) throws IOException, InterruptedException {
    shell.run(
        "sh cluster/%s/install --root '%s' --user $(id -un)".formatted(net + host, root(host)));
  }

  private static void awaitLog(Shell shell, int host, String text) throws IOException {
    try {
      LocalCluster.await(text, () -> shell.log("host" + host).contains(text));
    } catch (AssertionError late) {
      throw new AssertionError(shell.log("host" + host), late);
    }
  }

  private Path root(int host) {
    return dir.resolve("root" + host);
  }
}
