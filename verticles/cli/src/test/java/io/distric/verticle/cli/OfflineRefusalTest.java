package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the commands without a node count no message that is refused for a wrong type. */
final class OfflineRefusalTest {

  private static final String RULES =
      """
      window tips { key tipper  over 1h  max top: 1 }
      rule tip { when tips.count > 1 and tip > 5  reply { seen: tips.count } }
      """;
  private static final String TIPS =
      """
      {"tipper": "ann", "tip": "9"}
      {"tipper": "ann", "tip": "9"}
      {"tipper": "ann", "tip": 9}
      """;

  private final Console console = new Console();
  @TempDir private Path folder;

  @Test
  void shouldCountOnlyTheCorrectedMessageInATest() throws IOException {
    // given
    String test =
        """
        test "corrected" {
          given { message_id: "a", tipper: "ann", tip: "9" }
          given { message_id: "b", tipper: "ann", tip: "9" } with { refused: true }
          given { message_id: "b", tipper: ["ann"], tip: 9 } with { refused: true }
          given { message_id: "b", tipper: "ann", tip: 9 }
          expect reply { seen: 2 }
        }
        """;

    // when
    int code = console.run("test -f " + write("a.distric", RULES + test));

    // then
    assertEquals(0, code, () -> console.out() + console.err());
  }

  @Test
  void shouldCountOnlyTheCorrectedMessageInAnEvaluation() throws IOException {
    // when
    console.run("eval -o json -f " + write("a.distric", RULES) + " -m " + write("m", TIPS));

    // then
    JsonObject last = new JsonObject(console.out().lines().toList().getLast());
    assertEquals(JsonObject.of("seen", 2), last.getJsonObject("reply"));
  }

  @Test
  void shouldCountOnlyTheCorrectedMessageInAReplay() throws IOException {
    // given
    String third = "rule third { when tips.count == 3  emit \"third\" }";

    // when
    console.run(
        "replay -o json -m %s -f %s --against %s"
            .formatted(
                write("m", TIPS), write("a.distric", RULES + third), write("b.distric", RULES)));

    // then
    assertEquals(0, new JsonObject(console.out()).getInteger("changed"), console::out);
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }
}
