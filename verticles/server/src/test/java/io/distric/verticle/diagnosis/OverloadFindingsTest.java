package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OverloadFindingsTest {

  private static final String OVERLOAD = "distric_ingest_overload_seconds{client=\"%s\"} %s\n";
  private static final String WAIT =
      "distric_tasks_waiting_seconds{limited=\"%s\",type=\"%s\"} %d\n";

  @Test
  void shouldNameTheCoordinatorItsClientsAndTheOldestTask() {
    // when
    List<Finding> findings =
        findings(
            "",
            OVERLOAD.formatted("shop", 0.0) + OVERLOAD.formatted("importer", 185.5),
            WAIT.formatted(false, "mail", 12) + WAIT.formatted(true, "pay", 40));

    // then
    assertEquals(
        List.of(
            "coordinator n1 has been overloaded for 3m, and refuses messages of the clients"
                + " 'importer' (3m), 'shop' (0s); the oldest waiting task, of type 'pay', has"
                + " waited for 40s"),
        texts(findings));
    assertTrue(findings.getFirst().problem());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          crm.test | `` | the host 'crm.test'
          secret:80 | `` | the host 'secret:80'
          secret:hook | `` | the host in the secret 'hook'
          crm.test | crm | the host 'crm.test' of the connection 'crm'
          secret:hook | crm | the connection 'crm'
          """)
  void shouldNameASilentHostOnceAndNotAskForWorkers(String host, String connection, String text) {
    // given
    String held =
        "distric_tasks_held{connection=\"%s\",host=\"%s\",type=\"http.post\"} "
            .formatted(connection, host);

    // when
    List<Finding> findings =
        findings(held + 500, WAIT.formatted(false, "http.post", 90) + held + 514);

    // then
    assertEquals(
        List.of(
            text
                + " does not answer, and has all slots of the type 'http.post' that it"
                + " can get; waiting tasks: 514"),
        texts(findings));
    assertTrue(findings.getFirst().problem());
  }

  @Test
  void shouldFindNothingWithoutTheMetricsOrWithShortWaits() {
    assertEquals(List.of(), findings("distric_tasks_ready{partition=\"0\"} 9"));
    assertEquals(List.of(), findings(WAIT.formatted(false, "mail", 59)));
  }

  @Test
  void shouldGiveOneHintForWorkersAndOneForLimits() {
    // given
    String many =
        IntStream.range(0, 7)
            .mapToObj(i -> WAIT.formatted(false, "t" + i, 70 - i))
            .collect(Collectors.joining());

    // when
    List<Finding> findings = findings(many, many + WAIT.formatted(true, "pay", 7300));

    // then
    assertEquals(
        List.of(
            "tasks have waited for a worker for up to 70s: types 't0' (70s), 't1' (69s), 't2'"
                + " (68s), 't3' (67s), 't4' (66s) and 2 more",
            "tasks have waited for a limit, a key or a worker for up to 2h: type 'pay'"),
        texts(findings));
    assertFalse(findings.stream().anyMatch(Finding::problem));
  }

  @Test
  void shouldReportOtherNamespaces() {
    // given
    String metrics = OVERLOAD.formatted("shop", 5) + WAIT.formatted(false, "mail", 90);

    // when
    List<Finding> findings = findings(metrics.replace("{", "{namespace=\"pay\","));

    // then
    assertEquals(
        List.of(
            "coordinator n0 has been overloaded for 5s in namespace 'pay', and refuses messages of"
                + " the client 'shop'; the oldest waiting task, of type 'mail', has waited for 90s",
            "tasks in namespace 'pay' have waited for a worker for up to 90s: type 'mail'"),
        texts(findings));
    assertTrue(findings.getLast().advice().contains("'distric worker list --namespace pay'"));
  }

  @Test
  void shouldBlameOnlyTheHoldForTheWaitsOfARestoredCluster() {
    // given
    Diagnosis.Report report =
        new Diagnosis.Report(
            "coordinator n0",
            new JsonObject(),
            JsonObject.of("held", true),
            new JsonArray(),
            new JsonArray(),
            Metrics.parse(WAIT.formatted(false, "a.b", 90) + WAIT.formatted(true, "c.d", 90)));

    // then
    assertEquals(List.of(), OverloadFindings.of(List.of(report)));
    assertEquals(1, TaskDelivery.findings(report).size());
  }

  @Test
  void shouldShowAnyNameOfAClientOnOneHarmlessLine() {
    // given
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    String odd = "a\"} %s $1 \\ \r\n" + Character.toString(0x1b) + Character.toString(0x2028) + "ü";
    Gauge.builder("distric.ingest.overload.seconds", () -> 9).tag("client", odd).register(registry);
    Gauge.builder("distric.ingest.overload.seconds", () -> 2)
        .tag("client", "x\"".repeat(20_000))
        .register(registry);

    // when
    List<Finding> findings = findings(registry.scrape());

    // then
    assertEquals(
        List.of(
            "coordinator n0 has been overloaded for 9s, and refuses messages of the clients 'a\"}"
                + " %s $1 \\ ????ü' (9s), '"
                + "x\"".repeat(50)
                + "...' (2s)"),
        texts(findings));
  }

  /** Returns all findings for coordinators with these metrics. */
  private static List<Finding> findings(String... metrics) {
    JsonObject pay =
        JsonObject.of("name", "pay", "state", "ready", "coordinators", JsonArray.of("n0"))
            .put("not_voting", JsonArray.of())
            .put("survives_failures", 0);
    Findings findings = new Findings();
    for (int i = 0; i < metrics.length; i++) {
      findings.add(
          new Diagnosis.Report(
              "coordinator n" + i,
              new JsonObject(),
              JsonObject.of("namespaces", JsonArray.of(pay)),
              new JsonArray(),
              new JsonArray(),
              Metrics.parse(metrics[i])),
          List.of(),
          List.of());
    }
    return findings.list();
  }

  private static List<String> texts(List<Finding> findings) {
    return findings.stream().map(Finding::what).toList();
  }
}
