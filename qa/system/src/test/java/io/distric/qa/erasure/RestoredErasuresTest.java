package io.distric.qa.erasure;

import static io.distric.qa.erasure.BackupSite.erase;
import static io.distric.qa.erasure.BackupSite.run;
import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore from a target applies the erasures that were made after the backup. */
final class RestoredErasuresTest {

  /** No worker runs the undo, so an instance that began it would stay open. */
  private static final String RULES =
      """
      schema Order match kind is present subject customer {
        kind: string, customer: string, iban: string
      }
      window seen { key customer  over 30d }
      rule seen { when kind == "seen"  reply { count: seen.count } }
      rule done { when kind == "done"  run order { customer: customer, iban: iban } }
      rule open { when kind == "open"  run booking { customer: customer, iban: iban } }
      rule early { when kind == "early"  signal parcel.address { iban: iban } with { key: customer, keep: 1d } } // intended: R492
      rule parcel { when kind == "parcel"  run parcel { customer: customer } }
      workflow parcel {
        key input.customer // intended: R490
        labels { customer: input.customer }
        wait address: signal("address")
      }
      workflow order {
        labels { customer: input.customer }
        task charge: core.echo { iban: input.iban }
      }
      workflow booking {
        labels { customer: input.customer }
        task hold: core.echo { iban: input.iban } undo { task release: bank.release }
        wait go: signal("go") after hold
        on failure { compensate }
      }
      """;

  @TempDir private Path dir;
  private BackupSite site;

  @BeforeEach
  void createTarget() {
    site = BackupSite.create(dir);
  }

  @Test
  void shouldEraseOlderDataOfABackupAlsoInItsSuccessors() throws Exception {
    // given: a backup from before the first erasure, and one with later data of the same customer
    String old;
    String open;
    String neighbour;
    try (LocalNode node = site.start("first")) {
      applyRules(node, "default");
      send(node, "default", "done", "c-7", "IBAN-ANN");
      open = instance(send(node, "default", "open", "c-7", "IBAN-ANN"));
      neighbour = instance(send(node, "default", "open", "c-8", "IBAN-BOB"));
      send(node, "default", "seen", "c-9", "IBAN-CEM");
      send(node, "default", "done", "c-6", "IBAN-DAN");
      old = site.awaitBackup();
      byte[] go = "{\"name\":\"go\"}".getBytes(UTF_8);
      var signal = node.post("/api/v1/instances/" + open + "/signals", "application/json", go);
      assertEquals(2, signal.statusCode() / 100, signal::body);
      await("it ends", () -> node.count("completed") == 3);
      erase(node, "--label customer:c-7");
      erase(node, "--subject c-9");
      assertEquals(2, site.files("erasures").size());
      send(node, "default", "done", "c-7", "IBAN-NEW");
      site.awaitBackup();
    }

    // when
    String output = run(0, site.restore("second") + " --before " + old);
    run(0, site.restore("newest"));

    // then
    assertTrue(output.contains("Applying 2 later erasures"), output);
    assertEquals(List.of("IBAN-BOB", "IBAN-DAN"), markers("second"));
    assertEquals(List.of("IBAN-BOB", "IBAN-DAN", "IBAN-NEW"), markers("newest"));
    try (LocalNode node = site.start("second").release()) {
      assertEquals(404, node.get("/api/v1/instances/" + open).statusCode());
      assertTrue(node.instance(neighbour).encode().contains("IBAN-BOB"));
      assertEquals(1, node.count("completed"));
      assertTrue(send(node, "default", "done", "c-7", "IBAN-ANN").getBoolean("duplicate"));
      assertTrue(send(node, "default", "seen", "c-9", "other").encode().contains("\"count\":1"));
      erase(node, "--label customer:c-6");
    }
    run(0, site.restore("third") + " --before " + old);
    assertEquals(List.of("IBAN-BOB"), markers("third"));
  }

  @Test
  @Tag("all")
  void shouldKeepTheListsOfNamespacesApartAndRefuseADamagedOne() throws Exception {
    // given
    String old;
    try (LocalNode node = site.start("first")) {
      run(0, "namespace create shop --url " + node.node().url());
      applyRules(node, "default");
      applyRules(node, "shop");
      send(node, "default", "done", "c-7", "IBAN-ANN");
      send(node, "shop", "done", "c-7", "IBAN-BOB");
      send(node, "shop", "done", "c-8", "IBAN-CEM");
      old = site.awaitBackup();
      erase(node, "--label customer:c-7 --namespace shop");
    }

    // when
    run(0, site.restore("second") + " --before " + old);
    run(0, site.restore("second") + " --namespace shop --as copy --before " + old);

    // then
    assertEquals(List.of("IBAN-ANN", "IBAN-CEM"), markers("second"));
    Path entry = site.files("erasures").getFirst();
    Files.write(entry, new byte[] {1, 2, 3});
    assertTrue(run(1, site.restore("third") + " --before " + old).contains("needs this erasure"));
    assertTrue(run(1, site.verify()).contains("is damaged"));
    assertFalse(Files.exists(dir.resolve("third/data")));
  }

  @Test
  @Tag("all")
  void shouldReportAnErasureThatTheTargetLacksAndCopyItLater() throws Exception {
    try (LocalNode node = site.start("first")) {
      // given
      Path blocked =
          Files.writeString(Files.createDirectories(site.target()).resolve("erasures"), "");

      // when
      String result = erase(node, "--message m-1");

      // then
      assertTrue(result.contains("until the backup target has this erasure"), result);
      assertTrue(node.get("/api/v1/cluster/findings").body().contains("lacks an erasure"));
      Files.delete(blocked);
      await("the copy", () -> site.files("erasures").size() == 1);
    }
  }

  @Test
  @Tag("all")
  void shouldCopyTheFoundIdsAfterARestartAndReplaceDamagedOnes() throws Exception {
    // given: the target takes the erasure, but not its ids
    String old;
    Path blocked = Files.createDirectories(site.target()).resolve("erased-ids");
    try (LocalNode node = site.start("first")) {
      old = linkAfterBackup(node);
      Files.writeString(blocked, "");
      assertTrue(erase(node, "--label customer:c-7").contains("until the backup target has"));
      assertTrue(node.get("/api/v1/cluster/findings").body().contains("lacks an erasure"));
    }
    Files.delete(blocked);

    // when
    try (LocalNode node = site.start("first")) {
      await(
          "the ids",
          () ->
              !node.get("/api/v1/cluster/findings").body().contains("lacks an")
                  && site.files("erased-ids").size() == 1);
      for (String folder : List.of("erased-ids", "erasures")) {
        Path object = Files.write(site.files(folder).getFirst(), new byte[3]);
        await("the repair", () -> Files.size(object) > 3);
      }
    }

    // then
    assertFalse(run(0, site.restore("second") + " --before " + old).contains("not erased"));
    assertEquals(List.of(), markers("second"));
    Files.write(site.files("erased-ids").getFirst(), new byte[3]);
    assertTrue(run(1, site.verify()).contains("is damaged"));
    String output = run(0, site.restore("third") + " --before " + old);
    assertTrue(output.matches("(?s).*not erased by .* after this backup.* is damaged.*"), output);
  }

  @Test
  @Tag("all")
  void shouldSayThatTheTargetLacksTheIds() throws Exception {
    // given
    String old;
    try (LocalNode node = site.start("first")) {
      old = linkAfterBackup(node);
      var _ = erase(node, "--label customer:c-7");
    }
    for (Path ids : site.files("erased-ids")) {
      Files.delete(ids);
    }

    // when
    String output = run(0, site.restore("second") + " --before " + old);

    // then
    assertTrue(output.contains("the target lacks the ids"), output);
    assertEquals(List.of("IBAN-ANN"), markers("second"));
    assertFalse(output.contains("gap"), output);
    assertTrue(restoreWithGap(old).contains("link to them was in a gap of the history"));
  }

  /** Removes one object after the other, and returns the output of the first restore with a gap. */
  private String restoreWithGap(String before) throws IOException {
    for (Path object : site.files("objects")) {
      Path away = Files.move(object, dir.resolve("away"));
      Console console = new Console();
      var _ = console.run(site.restore("gap") + " --replace --skip-damaged --before " + before);
      Files.move(away, object);
      if (console.err().contains("the history has a gap")) {
        return console.out() + console.err();
      }
    }
    throw new AssertionError("no object has only history");
  }

  @Test
  void shouldNameTheCopiesThatARestoreLeaves() throws Exception {
    // given: the target also has an unrelated cluster
    try (LocalNode _ = site.start("unrelated")) {
      site.awaitBackup();
    }
    String unrelated = site.files("backups").getFirst().getParent().getFileName().toString();
    String lost;
    try (LocalNode node = site.start("first")) {
      site.awaitBackup();
      lost = node.json("/api/v1/cluster/status").getString("cluster_id");
      assertFalse(erase(node, "--message m-1").contains("old data"));
    }
    run(0, site.restore("first") + " --replace --cluster " + lost);

    try (LocalNode node = site.start("first").release()) {
      // when
      site.awaitBackup();
      String result = erase(node, "--message m-2");
      String doctor = run(0, "doctor --url " + node.node().url());

      // then
      for (String output : List.of(result, doctor)) {
        assertEquals(2, output.lines().filter(it -> it.contains("old data in")).count(), output);
        assertTrue(output.contains("the backups of the cluster " + lost), output);
        assertTrue(output.contains("data.replaced-"), output);
        assertFalse(output.contains(unrelated), output);
      }
      assertTrue(doctor.contains("checks/" + lost), doctor);
      assertTrue(doctor.contains("the only copy of the work after the backup"), doctor);
    }
    BackupSite moved = new BackupSite(dir, dir.resolve("other"));
    try (LocalNode node = moved.start("first")) {
      moved.awaitBackup();
      String result = erase(node, "--message m-3");
      assertEquals(2, result.lines().filter(it -> it.contains("a former backup")).count(), result);
    }
  }

  /** Returns the time of a backup with a kept signal, which an instance takes afterwards. */
  private String linkAfterBackup(LocalNode node) throws Exception {
    applyRules(node, "default");
    send(node, "default", "early", "c-7", "IBAN-ANN");
    String old = site.awaitBackup();
    send(node, "default", "parcel", "c-7", "none");
    await("it ends", () -> node.count("completed") == 1);
    return old;
  }

  private static void applyRules(LocalNode node, String namespace) throws Exception {
    await(
        "the namespace runs",
        () -> node.get("/api/v1/instances", "Namespace", namespace).statusCode() == 200);
    var answer =
        node.post(
            "/api/v1/catalog", "text/x-distric", RULES.getBytes(UTF_8), "Namespace", namespace);
    assertEquals(2, answer.statusCode() / 100, answer::body);
  }

  private static JsonObject send(
      LocalNode node, String namespace, String kind, String customer, String iban)
      throws Exception {
    JsonObject message =
        JsonObject.of(
            "message_id", kind + "-" + iban, "kind", kind, "customer", customer, "iban", iban);
    var answer = node.send(message.encode(), "Namespace", namespace, "Message-Key", customer);
    assertEquals(2, answer.statusCode() / 100, answer::body);
    return LocalNode.object(answer);
  }

  private static String instance(JsonObject receipt) {
    return receipt.getJsonArray("instances").getString(0);
  }

  private List<String> markers(String name) throws IOException {
    List<String> found = new ArrayList<>();
    for (String marker : List.of("IBAN-ANN", "IBAN-BOB", "IBAN-CEM", "IBAN-DAN", "IBAN-NEW")) {
      if (!FileSearch.filesWith("\"" + marker + "\"", site.data(name)).isEmpty()) {
        found.add(marker);
      }
    }
    return found;
  }
}
