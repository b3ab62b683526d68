package io.distric.examples.fleet;

import static io.distric.examples.fleet.Fleet.ADMIN;
import static io.distric.examples.fleet.Fleet.await;
import static io.distric.examples.fleet.Fleet.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the fleet with the real Alertmanager, three workers and a mock of the pager. */
@Tag("all")
final class FleetIT {

  /** The same job in its shortest form. */
  private static final String SHORT_FLEET =
      """
      endpoint alertmanager {
        verify bearer(secret("alertmanager"))
        each alerts
      }

      rule disk_full {
        when from_endpoint("alertmanager") and status == "firing" and labels.alertname == "DiskFull"
        run clean { host: labels.host } with { key: labels.host, on_running: "skip" }
      }

      table maintenance key host live

      workflow clean {
        input { host: string }
        task window: table.get { table: "maintenance", key: input.host }
        finish later: { outcome: "maintenance" } after window if window.result.found
        task free: host.cleanup { days: 7 } after later with {
          locality: require(host: input.host),
          concurrency: { key: "host/${input.host}", max: 1 },
          start_timeout: 2m
        }
        output { outcome: "cleaned", said: free.result.stdout }
      }

      workflow patch {
        input { role: string }
        task fleet: workers.list { labels: { role: input.role } }
        foreach waves: wave in chunk(fleet.result.workers, 2) after fleet {
          foreach hosts: worker in wave with { parallel: 2 } {
            task patch: host.patch {} with {
              locality: require(host: worker.labels.host),
              concurrency: { key: "host/${worker.labels.host}", max: 1 },
              start_timeout: 10m
            }
          }
        }
        output { said: flatten(map(waves.result, w => map(w.hosts, h => h.patch.stdout))) }
      }
      """;

  /** The bodies of the requests that the pager has got. */
  private final List<String> pages = new CopyOnWriteArrayList<>();

  @TempDir private Path folder;

  @Test
  void shouldRepairAndPatchHostsThatTheCatalogDoesNotName() throws Exception {
    // given
    HttpServer pager =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    pager.createContext("/pages", this::page);
    install(pager.getAddress().getPort());
    pager.start();
    try (Fleet fleet = new Fleet(folder);
        Alertmanager alerts = new Alertmanager(folder, fleet.address())) {
      String oncall = fleet.createKey("ann", "\"client\", \"oncall\"");
      String catalog = fleet.get("/catalog/versions");
      fleet.add("web1", "web2");

      // when, then
      cleanOneHostAndEscalateAnother(fleet, alerts);
      approveTheReboot(fleet, alerts, oncall);
      addAHost(fleet, alerts, oncall);
      stopARoll(fleet, oncall);
      loseAHost(fleet, oncall);
      assertEquals(catalog, fleet.get("/catalog/versions"));
    } finally {
      pager.stop(0);
    }
  }

  @Test
  void shouldRunTheShortForm() throws Exception {
    // given
    Files.writeString(
        Files.createDirectory(folder.resolve("catalog")).resolve("fleet.distric"), SHORT_FLEET);
    try (Fleet fleet = new Fleet(folder);
        Alertmanager alerts = new Alertmanager(folder, fleet.address())) {
      fleet.add("web1", "web2", "web3");
      succeeded(fleet.send("PUT", "/tables/maintenance/rows/web3", ADMIN, "{}"));

      // when
      alerts.fire("web2", "web3");
      String cleaned = fleet.awaitInstance("clean", "web2", "completed");
      String spared = fleet.awaitInstance("clean", "web3", "completed");
      String patched = fleet.run("patch", ADMIN);

      // then
      assertHas(cleaned, "'output':{'outcome':'cleaned','said':'deleted old logs\\n'}");
      assertHas(spared, "'output':{'outcome':'maintenance'}");
      assertHas(patched, "'said':[%1$s,%1$s,%1$s]".formatted("'12 packages upgraded\\n'"));
      assertEquals("host.patch", fleet.history("web1"));
      assertEquals("host.cleanup host.patch", fleet.history("web2"));
      assertEquals("host.patch", fleet.history("web3"));
    }
  }

  private void cleanOneHostAndEscalateAnother(Fleet fleet, Alertmanager alerts) throws Exception {
    Files.createFile(fleet.file("web1", "full"));
    Files.createFile(fleet.file("web2", "full"));
    Files.createFile(fleet.file("web2", "stubborn"));
    alerts.fire("web1", "web2");
    assertHas(fleet.awaitInstance("remediate", "web1", "completed"), "'outcome':'cleaned'");
    assertHas(fleet.awaitInstance("remediate", "web2", "completed"), "'outcome':'escalated'");
    assertHas(fleet.get("/windows/cleanups?key=web1"), "'count':1");
    await(pages::toString, "secondary");
    await(pages::toString, "primary");
    assertEquals(2, pages.size(), pages::toString);
    pages.forEach(page -> assertHas(page, "'host':'web2','why':'still full'"));
    assertEquals("host.cleanup host.disk", fleet.history("web1"));
    assertEquals("host.cleanup host.disk", fleet.history("web2"));
  }

  private static void approveTheReboot(Fleet fleet, Alertmanager alerts, String oncall)
      throws Exception {
    String asking = fleet.get("/instances?workflow=reboot&business_key=web2");
    String path = "/instances/" + Fleet.field(asking, "workflow_instance_id") + "/signals";
    String approval = "{\"name\": \"approved\"}";
    String other = fleet.createKey("tom", "\"client\"");
    assertEquals(403, fleet.send("POST", path, other, approval).statusCode());
    succeeded(fleet.send("POST", path, oncall, approval));
    assertHas(fleet.awaitInstance("reboot", "web2", "completed"), "'outcome':'rebooted'");
    assertEquals("host.cleanup host.disk host.reboot", fleet.history("web2"));
    alerts.resolve("web1", "web2");
    fleet.awaitInstance("page", "web2", "cancelled");
  }

  private static void addAHost(Fleet fleet, Alertmanager alerts, String oncall) throws Exception {
    fleet.add("web3");
    alerts.fire("web3");
    fleet.awaitInstance("remediate", "web3", "completed");
    String rolled = fleet.run("roll", oncall);
    assertHas(rolled, "'failed':0");
    assertHas(rolled, "{'host':'web3','outcome':'patched','said':'12 packages upgraded\\n'}");
    assertEquals("host.cleanup host.disk host.patch host.health", fleet.history("web3"));
  }

  private static void stopARoll(Fleet fleet, String oncall) throws Exception {
    String before = fleet.history("web3");
    Files.createFile(fleet.file("web1", "broken"));
    Files.createFile(fleet.file("web2", "sick"));
    String rolled = fleet.run("roll", oncall);
    assertHas(rolled, "{'host':'web1','outcome':'failed','why':'exit_100'}");
    assertHas(rolled, "{'host':'web2','outcome':'failed','why':'unhealthy'}");
    assertHas(rolled, "'not_reached':['web3']");
    assertEquals(before, fleet.history("web3"));
  }

  private static void loseAHost(Fleet fleet, String oncall) throws Exception {
    fleet.kill("web2");
    String rolled = fleet.run("roll", oncall);
    assertHas(rolled, "'failed':1");
    assertHas(rolled, "'not_reached':[],'absent':['web2']");
  }

  /** Copies the catalog, with the address of the test's pager and an early escalation. */
  private void install(int pagerPort) throws IOException {
    Path catalog = Files.createDirectory(folder.resolve("catalog"));
    for (String name : List.of("alerts.distric", "people.distric", "roll.distric")) {
      Files.copy(Path.of("fleet/catalog", name), catalog.resolve(name));
    }
    String people = Files.readString(catalog.resolve("people.distric"));
    assertHas(people, "https://pager.example");
    assertHas(people, "ESCALATE_AFTER = 5m");
    Files.writeString(
        catalog.resolve("people.distric"),
        people
            .replace("https://pager.example", "http://127.0.0.1:" + pagerPort)
            .replace("ESCALATE_AFTER = 5m", "ESCALATE_AFTER = 1s"));
  }

  private void page(HttpExchange exchange) throws IOException {
    try (exchange) {
      pages.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      exchange.sendResponseHeaders(204, -1);
    }
  }

  /** Single quotes in the part stand for double ones. */
  private static void assertHas(String text, String part) {
    assertTrue(text.contains(part.replace('\'', '"')), () -> "expected " + part + " in " + text);
  }
}
