package io.distric.verticle.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReleaseFindingsTest {

  private final JsonObject coordinator = node("c", "fir:8080", "2.0.0+0a1b2c3d4");

  @ParameterizedTest
  @CsvSource({
    "oak:8080, 2.0.0+0a1b2c3d4, false",
    "oak:8080, 2.0.0+fffffffff, true",
    "oak:8080, 2.0.0, false",
    "oak:8080, 2.0.1, true",
    "oak:8080, '', false",
    "'', 2.0.0+fffffffff, true",
    "'', 0.3.1, false"
  })
  void shouldCompareNodesButNotLibraries(String address, String version, boolean differs) {
    // given
    List<JsonObject> nodes = List.of(coordinator, node("w", address, version));

    // then
    assertEquals(differs, ReleaseFindings.of(nodes).isPresent());
  }

  @Test
  void shouldNameTheFirstNodesOfEachRelease() {
    // given
    List<JsonObject> nodes = new ArrayList<>(List.of(coordinator));
    for (int i = 1; i <= 5; i++) {
      nodes.add(node("w" + i, "", "2.2.0+fffffffff"));
    }

    // when
    Finding finding = ReleaseFindings.of(nodes).orElseThrow();

    // then
    assertEquals(
        "the nodes run different releases: 2.0.0+0a1b2c3d4 on c;"
            + " 2.2.0+fffffffff on w1, w2, w3 and 2 more",
        finding.what());
  }

  private static JsonObject node(String id, String address, String version) {
    return JsonObject.of("node_id", id, "address", address, "version", version);
  }
}
