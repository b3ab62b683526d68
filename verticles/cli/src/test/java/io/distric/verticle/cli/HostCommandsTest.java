package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigException;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.security.AgentIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the files that {@code distric cluster init}, {@code add-…} and {@code renew} write. */
final class HostCommandsTest {

  private final Console console = new Console();

  @TempDir private Path dir;

  @Test
  void shouldGiveWorkersNoKeyOfTheAdministratorOrTheAuthority() throws Exception {
    // when
    init("n1.a.test,n2.a.test,n3.a.test", "--workers", "w1.a.test");
    assertEquals(0, change("add-worker", "p1.a.test", "--library"), console.err());

    // then
    Map<String, String> files = files();
    assertEquals(
        List.of(
            "admin.key",
            "n1.a.test/distric.yaml",
            "n2.a.test/distric.yaml",
            "n3.a.test/distric.yaml"),
        holders(files, "admin.key"));
    assertEquals(List.of("authority.key"), holders(files, "authority.key"));
    assertEquals(List.of("w1.a.test/node.key"), holders(files, "w1.a.test/node.key"));
    assertFalse(files.containsKey("p1.a.test/gossip.keys"));
    try (Stream<Path> all = Files.walk(cluster())) {
      for (Path path : all.toList()) {
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        assertTrue(mode.endsWith("------"), path + " " + mode);
      }
    }
  }

  @Test
  void shouldGiveEachHostANodeIdOfItsOwn() throws Exception {
    // when
    init("N1.A.test.,n1.b.test, no.a.test,10.0.0.1", "--workers", "10.0.0.2");
    assertEquals(0, change("add-worker", "no.b.test"), console.err());

    // then
    assertEquals("n1.a.test", config("n1.a.test/distric.yaml").node().id());
    assertEquals("n1.b.test", config("n1.b.test/distric.yaml").node().id());
    assertEquals("no", config("no.a.test/distric.yaml").node().id());
    assertEquals("no.b.test", config("no.b.test/worker.yaml").node().id());
    assertEquals("10.0.0.2", config("10.0.0.2/worker.yaml").node().id());
    assertEquals(
        List.of(List.of(7, "10.0.0.1"), List.of(6, "urn:distric:coordinator:10.0.0.1")),
        List.copyOf(certificate("10.0.0.1/node.pem").getSubjectAlternativeNames()));
  }

  @Test
  void shouldIsolateJarsAndTheScriptsThatAskForIt() throws Exception {
    // when
    init("n1.a.test", "--workers", "w1.a.test");

    // then
    for (String file : List.of("n1.a.test/distric.yaml", "w1.a.test/worker.yaml")) {
      assertTrue(config(file).execute().isolatedJars().isOn(), file);
      assertTrue(config(file).execute().isolatedCommands().isOn(), file);
    }
  }

  @Test
  void shouldNameTheLineOfAWrongHost() throws IOException {
    // given
    init("n1");
    Path list = Files.writeString(dir.resolve("hosts.txt"), "web1\n\nweb/2\n");

    // when
    int code = change("add-host", "--from", list.toString());

    // then
    assertEquals(2, code);
    assertTrue(
        console.err().startsWith("distric: " + list + ":3: DC-7001: the agent 'web/2'"),
        console.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "n1.a.test,N1.a.test | w1 | 'n1.a.test' twice",
        "n1.a.test | n1.a.test | 'n1.a.test' is already a coordinator",
        "n1.a.test | n1 | can be the same host",
        "n1.a.test,,n2.a.test | w1 | '' is not a host name",
        ", | w1 | --coordinators has no host",
        "n1.a.test:9090 | w1 | leave out ports",
        "fd00::1 | w1 | IPv6",
        "10.0.0.256 | w1 | '10.0.0.256' is not",
        "0.0.0.0 | w1 | '0.0.0.0' is not",
        "../n1 | w1 | '../n1' is not",
        "*.a.test | w1 | '*.a.test' is not",
        "n1 | w_1 | the worker 'w_1' is not",
        "n1 | bücher.test | is not a host name",
        "n1 | admin.key | a file of the cluster",
        "n1 | aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb | more than 64"
      })
  void shouldRefuseWrongHostsAndWriteNothing(String coordinators, String workers, String error)
      throws IOException {
    // when
    int code = run("init", "--coordinators", coordinators, "--workers", workers, "--out", out());

    // then
    assertEquals(2, code, console.err());
    assertTrue(console.err().contains(error), console.err());
    try (Stream<Path> left = Files.list(dir)) {
      assertEquals(List.of(), left.toList());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "init --coordinators n9 --out DIR | init overwrites nothing",
        "init --coordinators n9 --out DIR/a/b | there is no folder",
        "add-worker W1.a.test --dir DIR | 'w1.a.test' twice",
        "add-coordinator w1.a.test --dir DIR | is already a worker",
        "add-worker w2 --dir DIR/n1.a.test | has no file authority.key",
        "renew n1.a.test w9 --dir DIR | has no host 'w9'",
        "renew --days 0 --dir DIR | must be 1 to 3650",
        "--url http://n1 renew --dir DIR | '--url'"
      })
  void shouldChangeNothingAfterARefusal(String command, String error) throws IOException {
    // given
    init("n1.a.test", "--workers", "w1.a.test");
    Map<String, String> before = files();

    // when
    int code =
        run(
            Stream.of(command.split(" "))
                .map(it -> it.replace("DIR", out()))
                .toArray(String[]::new));

    // then
    assertEquals(2, code, console.err());
    assertTrue(console.err().contains(error), console.err());
    assertEquals(before, files());
  }

  @Test
  void shouldKeepTheNamesOfSubcommandsValidAsNodeIds() {
    // when
    int code = run("drain", "--data", dir.toString(), "renew");

    // then: the command has looked for the node
    assertEquals(7, code, console.err());
    assertTrue(console.err().contains("node.json"), console.err());
  }

  @Test
  void shouldAddACoordinatorToAllListsAndKeepOtherChanges() throws Exception {
    // given
    init("n2.a.test,n1.a.test", "--workers", "w1.a.test");
    assertEquals(0, change("add-worker", "p1.a.test", "--library"), console.err());
    Path edited = cluster().resolve("w1.a.test/worker.yaml");
    Files.writeString(edited, Files.readString(edited).replace("capacity: 256", "capacity: 7"));

    // when
    assertEquals(0, change("add-coordinator", "1.a.test"), console.err());

    // then
    String all = "n1.a.test:9090,n2.a.test:9090,1.a.test:9090";
    for (String file :
        List.of("n1.a.test/distric.yaml", "1.a.test/distric.yaml", "w1.a.test/worker.yaml")) {
      assertEquals(all, config(file).cluster().coordinators());
      assertEquals(all.replace("9090", "7946"), config(file).gossip().seeds());
      assertEquals("urn:distric:coordinator:*", config(file).tls().coordinators());
    }
    assertEquals(7, config("w1.a.test/worker.yaml").execute().capacity());
    assertTrue(
        Files.readAllLines(cluster().resolve("p1.a.test/worker.env"))
            .contains("DISTRIC_COORDINATORS=" + all));
    assertEquals("", console.err());
  }

  @Test
  void shouldAddNoCoordinatorIfAFileCannotBeRead() throws IOException {
    // given
    init("n1.a.test,n2.a.test");
    Files.writeString(cluster().resolve("admin.key"), "");
    Map<String, String> before = files();

    // when
    int code = change("add-coordinator", "n3.a.test");

    // then
    assertEquals(2, code);
    assertTrue(console.err().contains("admin.key' must have one line"), console.err());
    assertEquals(before, files());
  }

  @Test
  void shouldRenewOnlyTheCertificateAndEndItWithTheAuthority() throws Exception {
    // given
    init("n1.a.test,n2.a.test");
    Map<String, String> before = files();
    X509Certificate old = certificate("n1.a.test/node.pem");

    // when
    assertEquals(0, change("renew", "N1.a.test", "--days", "3650"), console.err());

    // then
    X509Certificate renewed = certificate("n1.a.test/node.pem");
    assertEquals(old.getPublicKey(), renewed.getPublicKey());
    assertEquals(certificate("authorities.pem").getNotAfter(), renewed.getNotAfter());
    Map<String, String> after = files();
    assertNotEquals(before.remove("n1.a.test/node.pem"), after.remove("n1.a.test/node.pem"));
    assertEquals(before, after);
  }

  @ParameterizedTest
  @CsvSource({
    "n1.a.test/node.pem, n2.a.test/node.pem, certificate of another host",
    "n1.a.test/node.key, authority.key, is not the key of",
    "admin.key, authority.key, is damaged",
    "admin.key, n2.a.test/node.pem, is damaged"
  })
  void shouldRenewNothingInADamagedFolder(String source, String target, String error)
      throws IOException {
    // given
    init("n1.a.test,n2.a.test");
    Files.copy(
        cluster().resolve(source), cluster().resolve(target), StandardCopyOption.REPLACE_EXISTING);
    Map<String, String> before = files();

    // when
    int code = change("renew");

    // then
    assertNotEquals(0, code);
    assertTrue(console.err().contains(error), console.err());
    assertEquals(before, files());
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE"})
  void shouldFixTheClaimsOfManyAgentsAndKeepThemInARenewal(String charset) throws Exception {
    // given
    init("n1.a.test");
    Path list = dir.resolve("hosts.txt");
    Files.writeString(
        list,
        "\uFEFF# hosts\r\n\r\nDB1.a.test role=db site=Köln&Bonn # old\r\n",
        Charset.forName(charset));

    // when
    assertEquals(
        0,
        change("add-host", "web1.a.test", "--label", "role=web", "--from", list.toString()),
        console.err());
    assertEquals(0, change("renew"), console.err());
    assertEquals(0, change("add-coordinator", "n2.a.test"), console.err());

    // then
    assertEquals(
        "[[6, urn:distric:agent:web1.a.test?namespace=default&label.host=web1.a.test&label.role=web&type=host.*]]",
        certificate("web1.a.test/node.pem").getSubjectAlternativeNames().toString());
    assertEquals(
        Map.of("host", "db1.a.test", "role", "db", "site", "Köln&Bonn"),
        AgentIdentity.of(certificate("db1.a.test/node.pem")).orElseThrow().labels());
    assertEquals(
        "n1.a.test:9090,n2.a.test:9090", config("db1.a.test/agent.yaml").cluster().coordinators());
    for (String secret : List.of("admin.key", "gossip.keys")) {
      assertFalse(holders(files(), secret).toString().contains("web1"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--label a=b, has got 0 hosts",
    "a b a, twice",
    "a n1, already a coordinator",
    "a b --label host=x, would both have the label host=x",
    "a --label role, has no value",
    "a --label role=, is invalid",
    "a --label a=1 --label a=2, given twice",
    "a --task-types *, is invalid",
    "a --namespace A/b, is invalid",
    "a --from missing.txt, missing.txt"
  })
  void shouldAddNoAgentIfOneIsWrong(String arguments, String error) throws IOException {
    // given
    init("n1");
    Map<String, String> before = files();

    // when
    int code = change(("add-host " + arguments).split(" "));

    // then
    assertNotEquals(0, code);
    assertTrue(console.err().contains(error), console.err());
    assertEquals(before, files());
  }

  private void init(String coordinators, String... more) {
    List<String> words = new ArrayList<>(List.of("init", "--coordinators", coordinators));
    words.addAll(List.of("--out", out()));
    words.addAll(List.of(more));
    assertEquals(0, run(words.toArray(String[]::new)), console.err());
  }

  private int change(String... words) {
    return run(Stream.concat(Stream.of(words), Stream.of("--dir", out())).toArray(String[]::new));
  }

  private int run(String... words) {
    return console.run(Stream.concat(Stream.of("cluster"), Stream.of(words)).toList());
  }

  private Path cluster() {
    return dir.resolve("my cluster");
  }

  private String out() {
    return cluster().toString();
  }

  private NodeConfig config(String file) throws ConfigException {
    return ConfigLoader.load(cluster().resolve(file), Map.of(), Map.of()).config();
  }

  private X509Certificate certificate(String file) throws Exception {
    try (InputStream in = Files.newInputStream(cluster().resolve(file))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  /** Returns the texts of all files, and an empty text for each folder. */
  private Map<String, String> files() throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(cluster())) {
      for (Path path : all.toList()) {
        String text = Files.isDirectory(path) ? "" : Files.readString(path);
        files.put(cluster().relativize(path).toString(), text);
      }
    }
    return files;
  }

  private static List<String> holders(Map<String, String> files, String secret) {
    String key = files.getOrDefault(secret, "").strip();
    return files.keySet().stream().filter(it -> files.getOrDefault(it, "").contains(key)).toList();
  }
}
