package io.distric.verticle.route;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.access.AuditText;
import io.distric.verticle.route.Operations.Operation;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Each parameter of an audited operation is either sealed, or has no personal data. */
final class AuditedParametersTest {

  private static final String ID = "0194bb2e-0000-7000-8000-000000000001";

  /** Numbers, flags, times, positions, and names from the catalog or the cluster. */
  private static final Set<String> IMPERSONAL =
      Set.of(
          "by",
          "timeout",
          "accept_effects",
          "accept_loss",
          "accept_unrecorded_effects",
          "confirm",
          "cursor",
          "dry_run",
          "force",
          "keep_catalogs",
          "from",
          "instances",
          "limit",
          "now",
          "offset",
          "parts",
          "planned_at",
          "rate",
          "retry",
          "rows",
          "run",
          "running",
          "since",
          "time",
          "to");

  @Test
  void shouldKnowOfEachParameterWhetherItIsAFreeText() {
    // when
    Set<String> open = new TreeSet<>();
    ApiDocuments.operations().all().stream()
        .filter(it -> it.audit() != null)
        .forEach(it -> open.addAll(it.parameters()));
    open.removeAll(IMPERSONAL);
    open.removeAll(Operations.FREE_TEXTS);

    // then
    assertEquals(Set.of(), open, "add each to Operations.FREE_TEXTS, or to IMPERSONAL");
  }

  @Test
  void shouldSeparateAFreeTextFromTheOtherParameters() {
    assertEquals(
        new AuditText("cancel instance " + ID + " (now 'true', reason '", "it's $1", "')"),
        audit("cancelInstance", ID, Map.of("reason", "it's $1", "now", "true")));
    assertEquals(
        new AuditText(
            "move instance " + ID + " to another workflow version (carry '", "a.b=7", "', to '2')"),
        audit("moveInstance", ID, Map.of("carry", "a.b=7", "to", "2")));
    assertEquals(
        AuditText.of("cancel instance " + ID + " (now 'true')"),
        audit("cancelInstance", ID, Map.of("now", "true")));
  }

  @Test
  void shouldTakeAMistakenIdOfAnInstanceForAFreeText() {
    assertEquals(
        new AuditText("resume instance ", "c-7", ""), audit("resumeInstance", "c-7", Map.of()));
    assertEquals(
        new AuditText("pause instance ", "c-7 (reason 'ill", "')"),
        audit("pauseInstance", "c-7", Map.of("reason", "ill")));
  }

  private static AuditText audit(String operation, String id, Map<String, String> query) {
    Operation found =
        ApiDocuments.operations().all().stream()
            .filter(it -> it.id().equals(operation))
            .findFirst()
            .orElseThrow();
    return found.audit(Map.of("id", id), query::get);
  }
}
