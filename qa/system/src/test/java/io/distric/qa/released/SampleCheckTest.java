package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SampleCheckTest {

  @Test
  void shouldFindAForbiddenFieldWithOrWithoutASpace() {
    assertTrue(SampleCheck.mentions("{\"differs\":true}", "\"differs\": true"));
    assertTrue(SampleCheck.mentions("{\"differs\": true}", "\"differs\":true"));
    assertFalse(SampleCheck.mentions("{\"differs\":false}", "\"differs\": true"));
  }

  @Test
  void shouldFindAnAnswerThatLacksAnExpectedPart() {
    // given
    JsonObject answer = JsonObject.of("n", 1.0, "list", List.of(JsonObject.of("a", 1), "b"));
    JsonObject some = JsonObject.of("$some", JsonObject.of("a", 1));

    // when
    List<JsonObject> others =
        List.of(
            JsonObject.of("n", 2),
            JsonObject.of("n", "1"),
            JsonObject.of("n", JsonObject.of("$above", 1)),
            JsonObject.of("n", JsonObject.of("$near", 1.00001)),
            JsonObject.of("other", 1),
            JsonObject.of("list", List.of(JsonObject.of("a", 1))),
            JsonObject.of("list", List.of(JsonObject.of("a", 1), "c")),
            JsonObject.of("list", JsonObject.of("$some", JsonObject.of("a", 2))));

    // then
    assertTrue(SampleCheck.contains(answer, JsonObject.of("n", 1, "list", some)));
    assertTrue(SampleCheck.contains(1.0, JsonObject.of("$above", 0)));
    assertTrue(SampleCheck.contains(1.0, JsonObject.of("$near", 1.0000001)));
    others.forEach(part -> assertFalse(SampleCheck.contains(answer, part), part::encode));
  }

  @Test
  void shouldFindALogThatLacksALine() {
    // given
    JsonArray whole = JsonArray.of(JsonObject.of("text", "a"), JsonObject.of("text", "b"));
    JsonArray cut = JsonArray.of(JsonObject.of("text", "a"));
    String hash = "7e18f737311b2dc3b2f269dd78396b0351f14fb66efa879f768cb23181883c78";

    // then
    for (Object part : List.of(JsonObject.of("$texts", hash), JsonObject.of("$contains", "b"))) {
      assertTrue(SampleCheck.contains(whole, part));
      assertFalse(SampleCheck.contains(cut, part));
    }
  }

  @Test
  void shouldExpectTheRefusalOfAnExpiredLogin() {
    // given
    Instant until = Instant.parse("2027-01-24T00:00:00Z");
    SampleCheck login =
        new SampleCheck(
            new ReleasedSample(Path.of("unused"), new JsonObject()),
            JsonObject.of("part", "logins", "status", 200, "until", until.toString()));

    // when
    List<Optional<Integer>> statuses =
        Stream.of(-1, 1, 3)
            .map(days -> login.at("data.tgz", until.plus(Duration.ofDays(days))))
            .map(found -> found.map(check -> check.check().getInteger("status")))
            .toList();

    // then
    assertEquals(List.of(Optional.of(200), Optional.empty(), Optional.of(401)), statuses);
  }
}
