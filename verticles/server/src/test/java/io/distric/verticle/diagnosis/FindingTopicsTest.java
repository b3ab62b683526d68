package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.cause.FindingTopic;
import io.distric.client.json.Json;
import io.distric.client.model.OpenPoint;
import io.distric.packages.PackageFault;
import io.distric.telemetry.Health;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FindingTopicsTest {

  @Test
  void shouldTakeFindingsOfACoordinatorByTheirTopics() {
    Findings findings = new Findings();

    findings.addOfCoordinator(
        List.of(sent("other words", "backup"), sent("the last backup is fine", "other")));

    assertEquals(List.of("other words"), findings.list().stream().map(Finding::what).toList());
  }

  @Test
  void shouldReadAPackageFaultFromItsParts() {
    Health.Result check = PackageFindings.check(new PackageFault("a jar is missing", "add it"));
    JsonObject parts = new JsonObject();
    check.parts().forEach(parts::put);

    List<Finding> expected = List.of(new Finding(true, "on n1, a jar is missing", "add it"));
    assertEquals(expected, ofPackage(JsonObject.of("detail", "other words", "parts", parts)));
  }

  @Test
  void shouldGiveFindingsInsideANamespaceItsTopic() {
    JsonObject cluster = JsonObject.of("default_keys", "mixed");
    Metrics metrics = Metrics.parse("distric_purge_overdue_seconds 5");
    JsonArray none = new JsonArray();
    var report = new Diagnosis.Report("n1", new JsonObject(), cluster, none, none, metrics, "shop");

    assertEquals(FindingTopic.NAMESPACE, KeyFindings.of(report).orElseThrow().topic());
    assertEquals(FindingTopic.NAMESPACE, RetentionFindings.of(report).getFirst().topic());
  }

  private static List<Finding> ofPackage(JsonObject check) {
    JsonObject health = JsonObject.of("checks", JsonArray.of(check.put("name", "package-s3")));
    return PackageFindings.of(
        new Diagnosis.Report(
            "n1", health, new JsonObject(), new JsonArray(), new JsonArray(), Metrics.parse("")));
  }

  private static OpenPoint sent(String what, String topic) {
    return new OpenPoint(
        Json.parseObject(
            JsonObject.of("kind", "hint", "what", what, "advice", "", "topic", topic).encode()));
  }
}
