package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code distric proposal replay}, and the revision of a proposal. */
final class ProposalReplayTest {

  private static final Pattern WAITING = Pattern.compile("proposal approve (\\d+)");

  private static final String TREES =
      """
      tree
      objective=regression
      feature_names=n
      feature_infos=[0:9]

      Tree=0
      split_feature=0
      threshold=1.5
      decision_type=2
      left_child=-1
      right_child=-2
      leaf_value=0 1

      end of trees
      """;

  private static final String DMN =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" name="d" namespace="d">
        <decision id="low" name="Low">
          <literalExpression><text>n &lt; 4</text></literalExpression>
        </decision>
      </definitions>
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static String admin;
  private static String author;
  private static String approver;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, "", "http.insecure", "false", "ingest.journal", "all");
    admin = node.node().key().orElseThrow();
    author = key("author");
    approver = key("approver");
    as(0, author, "apply -f " + write("rule big { when n > 3  emit \"big\" }"));
    for (int n = 1; n <= 4; n++) {
      as(0, admin, "message send {\"n\":%d}".formatted(n));
    }
    as(0, admin, "approval on");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldReportTheDecisionsOfThePeriodThatWouldChange() throws IOException {
    String id = propose("apply -f " + write("rule big { when n > 2  emit \"big\" }"));

    assertEquals(
        "{\"before\":1,\"after\":2}",
        replay(id).getJsonObject("rules").getJsonObject("big").encode());
    assertEquals(0, replay(id + " --since 2999-01-01T00:00:00Z").getInteger("messages"));
  }

  @Test
  void shouldReplayADeletion() throws IOException {
    Path others = write("rule other { when n > 9  emit \"other\" }");

    JsonObject report = replay(propose("apply --prune -f " + others));

    assertEquals(1, report.getInteger("changed"), report::encode);
  }

  @Test
  void shouldReplayWithTheFilesOfModelsAndDecisions() throws IOException {
    // given
    Files.writeString(dir.resolve("m.txt"), TREES);
    Files.writeString(dir.resolve("d.dmn"), DMN);
    String rules =
        """
        model m from "m.txt" { n: n }
        decision low from "d.dmn" { use "Low" }
        rule middle { when m.value > 0.5 and low == true  emit "middle" }
        """;

    // when
    JsonObject report = replay(propose("apply -f " + write(rules)));

    // then
    assertEquals(2, report.getInteger("changed"), report::encode);
  }

  @Test
  void shouldSayThatAProposalIsOutdatedOrClosed() throws IOException {
    // given
    String first = propose("apply -f " + write("rule rare { when n > 8  emit \"rare\" }"));
    String second = propose("apply -f " + write("rule rare { when n > 9  emit \"rare\" }"));

    // when
    as(0, approver, "proposal approve " + first);

    // then
    String notes = replay(second).getJsonArray("notes").encode();
    assertTrue(notes.contains("cannot be approved, because rule 'rare' has changed"), notes);
    String refusal = as(5, approver, "proposal replay " + first).err();
    assertTrue(refusal.contains("only an open one can be replayed"), refusal);
  }

  @Test
  void shouldPrintARejectedProposalAsAFileThatCanBeRevised() throws IOException {
    // given
    String id = propose("apply --comment fraud -f " + write("const LIMIT = 99999999999999999.12"));
    as(0, approver, "proposal reject " + id + " --comment lower");

    // when
    String source = as(0, author, "proposal show --source " + id).out();

    // then
    assertEquals("const LIMIT = 99999999999999999.12", source.strip());
    String shown = as(0, author, "proposal show " + id).out();
    assertTrue(shown.contains("(fraud)") && shown.contains("Comment: lower"), shown);
    String revised = propose("apply -f " + write(source.replace("9.12", "8")));
    as(0, approver, "proposal approve " + revised);
    assertTrue(as(2, author, "proposal show --source " + revised).err().contains("not kept"));
  }

  @Test
  void shouldRefuseOtherRolesAndWrongOptions() {
    as(6, key("viewer"), "proposal replay 1");
    assertTrue(as(2, approver, "proposal replay").err().contains("needs the number"));
    assertTrue(as(2, approver, "proposal replay 1 --since soon").err().contains("--since must"));
    assertTrue(as(2, approver, "proposal list --since 1h").err().contains("only for replay"));
  }

  private static JsonObject replay(String arguments) {
    return new JsonObject(as(0, approver, "proposal replay " + arguments).out());
  }

  /** Returns the number of the proposal that a command makes. */
  private static String propose(String command) {
    String hint = as(3, author, command).err();
    Matcher waiting = WAITING.matcher(hint);
    assertTrue(waiting.find(), hint);
    return waiting.group(1);
  }

  private static String key(String role) {
    return as(0, admin, "token create %s-1 --role %s".formatted(role, role)).out().strip();
  }

  private static Path write(String rules) throws IOException {
    return Files.writeString(Files.createTempFile(dir, "rules", ".distric"), rules);
  }

  private static Console as(int code, String key, String command) {
    Console console = new Console();
    String line = command + " --url " + node.node().url() + " --key " + key;
    assertEquals(code, console.run(line), () -> console.out() + console.err());
    return console;
  }
}
