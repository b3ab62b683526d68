package io.distric.qa.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the folders of hosts into a temporary folder, with the real script {@code install}. */
@Tag("all")
final class InstallScriptIT {

  private static final String INSTALL = "sh cluster/%s/install --root 'a root' --user $(id -un)";

  @TempDir private Path dir;

  @Test
  void shouldInstallAgainAndKeepWhatWasEditedOnTheHost() throws Exception {
    try (Shell shell = cluster()) {
      // given: the file of the package, and then an edited one
      shell.run("mkdir -p 'a root/etc/distric'; echo packaged >'a root/etc/distric/distric.yaml'");
      String first = shell.run(INSTALL.formatted("n1"));
      Files.writeString(etc("distric.yaml"), "edited");
      Files.writeString(etc("gossip.keys"), "rotated");

      // when
      shell.run("distric cluster renew; distric cluster add-coordinator n2");
      String second = shell.run(INSTALL.formatted("n1"));

      // then
      assertTrue(first.contains("distric coordinator --config /etc/distric/distric.yaml"), first);
      assertTrue(second.contains("distric.yaml was edited on this host"), second);
      assertEquals("packaged\n", Files.readString(etc("distric.yaml.old")));
      assertEquals("edited", Files.readString(etc("distric.yaml")));
      assertEquals("rotated", Files.readString(etc("gossip.keys")));
      assertTrue(Files.readString(etc("distric.yaml.new")).contains("n1:9090,n2:9090"));
      assertEquals(-1, Files.mismatch(dir.resolve("cluster/n1/node.pem"), etc("node.pem")));
      assertEquals(
          "755\n600\n600\n640\n644\n",
          shell.run("cd 'a root/etc/distric'; stat -c %a . node.key gossip.keys *.new node.pem"));
    }
  }

  @Test
  void shouldRefuseAHostThatHasOtherKeys() throws Exception {
    try (Shell shell = cluster()) {
      // given
      shell.run(
          "mkdir -p 'a root/var/lib/distric/data'; cd 'a root/var/lib/distric/data'; echo dk_other"
              + " >key");

      // when
      String otherData = shell.run(2, INSTALL.formatted("n1"));
      assertFalse(Files.exists(etc("node.key")));
      shell.run(INSTALL.formatted("w1"));
      String otherHost = shell.run(2, INSTALL.formatted("n1"));

      // then
      assertTrue(otherData.contains("has the data of a node with another key"), otherData);
      assertTrue(otherHost.contains("is the key of another host"), otherHost);
      assertEquals(-1, Files.mismatch(dir.resolve("cluster/w1/node.key"), etc("node.key")));
      assertEquals(-1, Files.mismatch(dir.resolve("cluster/w1/node.pem"), etc("node.pem")));
    }
  }

  @Test
  void shouldNameTheWayForTheDataOfANodeWithoutAKey() throws Exception {
    try (Shell shell = cluster()) {
      // given
      Path data = Files.createDirectories(dir.resolve("a root/var/lib/distric/data"));
      Files.writeString(data.resolve("identity"), "single\ncluster\nFOUNDER\n");

      // when
      String refusal = shell.run(2, INSTALL.formatted("n1"));

      // then
      assertTrue(refusal.contains("with another id"), refusal);
      assertTrue(refusal.contains("cluster init --from " + data), refusal);
      assertFalse(refusal.contains("away") || Files.exists(etc("node.key")), refusal);
    }
  }

  @Test
  void shouldInstallAnAgentWithoutKeysOfGossip() throws Exception {
    try (Shell shell = cluster()) {
      // given
      machine(shell, "192.0.2.7");
      shell.run("distric cluster add-host web1");

      // when
      shell.run(INSTALL.formatted("web1"));

      // then
      assertEquals("enable --now distric-agent\n", Files.readString(dir.resolve("calls")));
      assertEquals(
          "agent.yaml 640\nauthorities.pem 644\nnode.key 600\nnode.pem 644\n",
          shell.run("cd 'a root/etc/distric'; stat -c '%n %a' *.*"));
    }
  }

  @Test
  void shouldReplaceAWorkerByAnAgentOnlyWhenItsServiceIsOff() throws Exception {
    try (Shell shell = cluster()) {
      // given
      machine(shell, "192.0.2.7");
      shell.run("distric cluster add-host web1; " + INSTALL.formatted("w1"));
      Files.delete(etc("node.key"));

      // when
      String enabled = shell.run(2, INSTALL.formatted("web1"));
      Files.delete(dir.resolve("calls"));
      String disabled = shell.run(INSTALL.formatted("web1"));

      // then
      assertTrue(enabled.contains("disable --now distric-worker"), enabled);
      assertTrue(disabled.contains("an agent needs no keys of gossip"), disabled);
    }
  }

  @Test
  void shouldStartTheServiceOnlyOnce() throws Exception {
    try (Shell shell = cluster()) {
      // given
      machine(shell, "192.0.2.7");

      // when
      String first = shell.run(INSTALL.formatted("w1"));
      shell.run("distric cluster add-coordinator n2");
      String second = shell.run(INSTALL.formatted("w1"));

      // then
      assertEquals("enable --now distric-worker\n", Files.readString(dir.resolve("calls")));
      assertFalse(first.contains("Warning"), first);
      assertTrue(second.contains("The node reads it at its next start"), second);
      assertTrue(Files.readString(etc("worker.yaml")).contains("n1:9090,n2:9090"));
    }
  }

  @Test
  void shouldWarnOfTheFolderOfAnotherMachine() throws Exception {
    try (Shell shell = cluster()) {
      // given
      machine(shell, "192.0.2.70");

      // when
      String output = shell.run(INSTALL.formatted("w1"));

      // then
      assertTrue(output.contains("this folder is for w1, but this machine does not"), output);
    }
  }

  /** Imitates a machine with systemd, on which each host name has the address 192.0.2.7. */
  private void machine(Shell shell, String address) throws IOException {
    Files.createDirectories(dir.resolve("a root/run/systemd/system"));
    shell.program("systemctl", "case $1 in is-*) [ -e calls ] ;; *) echo \"$*\" >>calls ;; esac");
    shell.program("getent", "echo '192.0.2.7       STREAM' $2");
    shell.program("hostname", "echo '198.51.100.1 " + address + " '");
  }

  private Shell cluster() throws IOException, InterruptedException {
    Shell shell = new Shell(dir);
    shell.run("distric cluster init --coordinators n1 --workers w1");
    return shell;
  }

  private Path etc(String file) {
    return dir.resolve("a root/etc/distric").resolve(file);
  }
}
