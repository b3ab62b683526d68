package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link PaymentRules} in each form with the commands that need no node. */
@ParameterizedClass
@ValueSource(strings = {"distric", "yaml", "json"})
final class PaymentRulesTest {

  private static final List<String> PAYMENTS =
      List.of(
          pay(0, 20, "192.0.2.1"),
          pay(1, 30, "192.0.2.1"),
          pay(2, 650, "192.0.2.1"),
          pay(3, 400, "192.0.2.1"),
          pay(4, 300, "192.0.2.1"),
          pay(5, 0, "203.0.113.9"));

  private static final String STORY =
      """
      test "a denied payment leaves the limit" {
        at @2026-01-15T12:10:00Z
        rows issuers [{ prefix: "4", country: "US" }]
        given %s
        given %s
        given %s
        given %s
        given %s
        expect daily.spent == 1000 and daily.now == @2026-01-15T12:04:00Z
        expect fraud.probability < 0.2
        expect reply { decision: "allow" }
      }
      """
          .formatted(PAYMENTS.subList(0, 5).toArray());

  private final String form;
  private final Console console = new Console();
  @TempDir private Path folder;
  @TempDir private Path data;
  private Path rules;

  PaymentRulesTest(String form) {
    this.form = form;
  }

  @BeforeEach
  void writeRules() throws IOException {
    rules = PaymentRules.write(folder, form);
  }

  @Test
  void shouldHaveNoFindings() {
    run(0, "check --strict -f " + folder);
    assertFalse(run(0, "lint -f " + folder).contains("warning"), console::out);
  }

  @Test
  void shouldDecideTheSameAfterFormatting() throws IOException {
    // given
    List<String> before = decisions();

    // when
    run(0, "fmt " + folder);

    // then
    run(0, "fmt --check " + folder);
    assertFalse(Files.readString(rules).contains("content"), "the model stays in its own file");
    assertEquals(List.of("allow", "allow", "review", "deny", "allow", "review"), before);
    assertEquals(before, decisions());
  }

  @Test
  void shouldExplainTheInputsOfTheModel() throws IOException {
    // when
    String text =
        run(
            0,
            "explain -f %s --earlier %s -m %s %s"
                .formatted(
                    rules, messages("earlier", 0, 2), messages("message.json", 2, 3), facts()));

    // then
    for (String part :
        List.of("gives probability 0.88", "spent is 700", "unusual is 1.", "abroad is true")) {
      assertTrue(text.contains(part), text);
    }
  }

  @Test
  void shouldPassAStory() throws IOException {
    Files.writeString(folder.resolve("story.distric"), STORY);

    assertTrue(run(0, "test -f " + folder).contains("1 test, 0 failed"), console::out);
  }

  @Test
  void shouldReplayAnotherFileOfTheModel() throws IOException {
    // given
    Path other = Files.createDirectory(data.resolve("other"));
    PaymentRules.write(other, form);
    Path model = other.resolve("fraud.json");
    Files.writeString(model, Files.readString(model).replace("1.1, -2, 2]", "1.1, -2, 1]"));

    // when
    String report =
        run(
            1,
            "replay -o json -f %s --against %s -m %s %s"
                .formatted(other, folder, messages("all", 0, 6), facts()));

    // then
    assertEquals(1, new JsonObject(report).getInteger("changed"), report);
  }

  private List<String> decisions() throws IOException {
    return run(0, "eval -o json -f %s -m %s %s".formatted(rules, messages("all", 0, 6), facts()))
        .lines()
        .map(line -> new JsonObject(line).getJsonObject("reply").getString("decision"))
        .toList();
  }

  private String facts() throws IOException {
    return "--time-field at --rows issuers %s --rows hosting %s"
        .formatted(
            Files.writeString(data.resolve("issuers.csv"), "prefix,country\n4,DE\n41,US\n"),
            Files.writeString(data.resolve("hosting.csv"), "network\n203.0.113.0/24\n"));
  }

  private Path messages(String name, int from, int to) throws IOException {
    return Files.write(data.resolve(name), PAYMENTS.subList(from, to));
  }

  private static String pay(int minute, int amount, String ip) {
    return JsonObject.of("type", "payment", "card", "4111", "ip", ip, "amount", amount)
        .put("at", "2026-01-15T12:0" + minute + ":00Z")
        .encode();
  }

  private String run(int code, String command) {
    assertEquals(code, console.run(command), () -> console.out() + console.err());
    return console.out();
  }
}
