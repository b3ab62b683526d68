package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.cli.author.OfflineModel;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the examples of the guide. Blocks in the rule language, YAML, JSON and CSV are files. A YAML
 * block after one in the rule language must have the same meaning. {@code text} blocks contain the
 * result for the last message, and {@code console} blocks contain commands with their output.
 * {@code -Ddistric.docs.update=true} writes the actual output to the guide.
 */
final class RuleGuideTest {

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)(?: (\\S+))?\n(.*?)^```$");
  private static final Path DOCS = Path.of("../../docs");

  private final Console console = new Console();
  @TempDir private Path folder;

  /** File of the rules for the next message. */
  private String rules = "";

  private String ruleText = "";
  private List<Explanation> explained = List.of();

  /** The pages that have a {@code console} block. */
  static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> files = Files.walk(DOCS)) {
      for (Path page : files.filter(it -> it.toString().endsWith(".md")).sorted().toList()) {
        if (Files.readString(page).contains("\n```console\n")) {
          pages.add(page);
        }
      }
    }
    return pages;
  }

  @ParameterizedTest
  @MethodSource("pages")
  @Tag("slow")
  void shouldPrintTheOutputOfTheGuide(Path file) throws Exception {
    // given
    Matcher block = BLOCK.matcher(Files.readString(file));
    StringBuilder actual = new StringBuilder();

    // when
    while (block.find()) {
      String kind = block.group(1);
      String name = block.group(2) == null ? "" : block.group(2);
      String content = block.group(3);
      String shown = content;
      switch (kind) {
        case "distric" -> take(name.isEmpty() ? "rules.distric" : name, content);
        case "yaml" -> yaml(name, content);
        case "json" -> message(content);
        case "txt", "csv", "xml", "jsonl" -> Files.writeString(folder.resolve(name), content);
        case "sh", "python" -> {
          // These commands need a node, or other programs.
        }
        case "mermaid" -> {
          // A picture.
        }
        case "text" -> shown = shown(content) + "\n";
        case "console" -> shown = abridged(run(content), content);
        default -> throw new AssertionError("unknown block type in the guide: " + kind);
      }
      String head = "```" + kind + (name.isEmpty() ? "" : " " + name) + "\n";
      block.appendReplacement(actual, Matcher.quoteReplacement(head + shown + "```"));
    }
    block.appendTail(actual);

    // then
    if (Boolean.getBoolean("distric.docs.update")) {
      Files.writeString(file, actual);
    }
    assertEquals(Files.readString(file), actual.toString());
  }

  /** The pages whose files stand alone. Tests with a node run those of the other pages. */
  static List<Path> pagesWithWholeFiles() throws IOException {
    try (Stream<Path> files = Files.walk(DOCS)) {
      return files
          .filter(it -> it.toString().endsWith(".md") && !it.endsWith("workflows/apis.md"))
          .filter(it -> !it.getFileName().toString().startsWith("tutorial-"))
          .sorted()
          .toList();
    }
  }

  @Test
  @Tag("slow")
  void shouldPassTheTestsWhoseOutputNoPageShows() throws IOException {
    // given
    List<String> outputs = new ArrayList<>();

    // when
    for (Path file : pagesWithWholeFiles()) {
      String page = Files.readString(file);
      Matcher block = BLOCK.matcher(page);
      while (block.find()) {
        String name = block.group(2);
        String command = "$ distric test -f " + name;
        if (name != null && block.group(3).contains("\ntest \"") && !page.contains(command)) {
          take(name, block.group(3));
          outputs.add(file + ": " + run(command));
        }
      }
    }

    // then
    assertTrue(outputs.size() > 20, outputs::toString);
    assertEquals(List.of(), outputs.stream().filter(it -> !it.endsWith(" 0 failed\n")).toList());
  }

  @Test
  void shouldDenyTheSixthPaymentInTheFirstExampleOfTheReadme() throws IOException {
    // given
    String tests =
        """
        test "five" { repeat 5 given { card: "1" }  expect no match }
        test "six" { repeat 6 given { card: "1" }  expect reply { decision: "deny" } }
        """;
    take("readme.distric", readmeBlock("distric") + tests);

    // when
    String output = run("$ distric test -f readme.distric");

    // then
    assertTrue(output.endsWith("2 tests, 0 failed\n"), output);
  }

  @Test
  void shouldBehaveAsTheReadmeSays() throws IOException {
    // given
    String tests =
        """
        test "five payments" { repeat 5 given { card: "1", amount: 1 }  expect no match deny }
        test "six payments" { repeat 6 given { card: "1", amount: 1 }  expect reply { decision: "deny" } }
        test "the limit" { given { card: "1", amount: 3000 }  expect reply { decision: "allow" } }
        test "no card" { given { amount: 35 }  expect reply { decision: "deny" } }
        test "denied payments use up no limit" {
          repeat 5 given { card: "1", amount: 3500 }
          given { card: "1", amount: 35 }
          expect reply { decision: "allow" }
        }
        test "an order is no payment" { given { type: "shipped", id: "o" }  expect no match deny }
        test "invalid amounts" {
          given { card: "1", amount: "3500" }
          given { card: "2", amount: -1 }
          given { card: "3" }
          expect no match allow
          expect reply { decision: "deny" }
        }
        test "a negative amount does not lower the sum" {
          given { card: "1", amount: -9000 }
          given { card: "1", amount: 9000 }
          expect reply { decision: "deny" }
        }
        """;
    take("readme.distric", readmeBlock("distric rules/fraud.distric") + tests);

    // when
    String output = run("$ distric test -f readme.distric");

    // then
    assertTrue(output.endsWith("8 tests, 0 failed\n"), output);
  }

  @Test
  void shouldRefundALateOrderAndADoubtfulChargeAsTheReadmeSays() throws IOException {
    // given
    String tests =
        """
        test "shipped in time" {
          given { type: "placed", id: "o" }
          mock http.post => {}
          mock shipped => {} with { takes: 71h }
          expect workflow order completed with { ran: ["charge"], not_run: ["refund"] }
        }
        test "shipped too late" {
          given { type: "placed", id: "o" }
          mock http.post => {}
          mock shipped => {} with { takes: 73h }
          expect workflow order compensated with { ran: ["charge", "refund"] }
        }
        test "the card is declined" {
          given { type: "placed", id: "o" }
          mock order.charge => { status: 402 }
          expect workflow order completed with { output: { paid: false }, not_run: ["refund"] }
        }
        test "the gateway times out" {
          given { type: "placed", id: "o" }
          mock order.charge => { status: 504 }
          mock order.refund => { status: 503 }
          mock order.refund => { status: 200 }
          expect workflow order compensated with { error: "http_5xx", ran: ["refund"] }
        }
        """;
    take("readme.distric", readmeBlock("distric order.distric") + tests);

    // when
    String output = run("$ distric test -f readme.distric");

    // then
    assertTrue(output.endsWith("5 tests, 0 failed\n"), output);
  }

  @Test
  void shouldPrintTheOutcomesOfTheReadme() throws IOException {
    // given
    take("order.distric", readmeBlock("distric order.distric"));
    String excerpt = readmeExploration();

    // when
    String output = run(excerpt);

    // then
    String pattern =
        Stream.of(excerpt.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    assertTrue(output.matches("(?s)" + pattern), output);
  }

  @Test
  void shouldKeepTheChargeOfShippedGoodsInTheReadme() throws IOException {
    // given
    String test =
        """
        test "the invoice is refused" {
          given { type: "placed", id: "o" }
          mock order.invoice => { status: 422 }
          mock http.post => {}
          mock shipped => {}
          expect workflow order failed with { not_run: ["refund"] }
        }
        """;
    take("order.distric", readmeBlock("distric order.distric") + test);

    // when
    String output = run(readmeExploration());

    // then
    assertTrue(
        output.contains("2 tests, 0 failed\n") && output.contains("\n0 findings in "), output);
  }

  @Test
  void shouldChargeARepeatedOrderOnceAndEscalateALateOneAsTheReadmeSays() throws IOException {
    // given
    String handler = "on timeout { escalate late: \"not_shipped\" }";
    String test =
        """
        test "the order comes twice, and is not shipped" {
          given { type: "placed", id: "o" }
          after 1s given { type: "placed", id: "o" }
          mock http.post => {}
          mock shipped => error "timeout"
          expect task order.charge with { effects: 1 }
          expect workflow order failed with { error: "not_shipped", not_run: ["refund"] }
        }
        """;
    String order = readmeBlock("distric order.distric").replace("3d }", "3d } " + handler);
    take("order.distric", order + test);

    // when
    String output = run("$ distric test -f order.distric");

    // then
    assertTrue(Files.readString(DOCS.resolveSibling("README.md")).contains("`" + handler + "`"));
    assertTrue(output.endsWith("2 tests, 0 failed\n"), output);
  }

  private static String readmeExploration() throws IOException {
    return readmeBlock("console").replace("$ ./distric ", "$ distric ");
  }

  /** Returns the first block whose opening fence has this language and file name. */
  private static String readmeBlock(String head) throws IOException {
    return BLOCK
        .matcher(Files.readString(DOCS.resolveSibling("README.md")))
        .results()
        .filter(block -> block.group().startsWith("```" + head + "\n"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("the README has no block '" + head + "'"))
        .group(3);
  }

  private void take(String name, String content) throws IOException {
    Files.writeString(folder.resolve(name), content);
    rules = name;
    ruleText = name.endsWith(".distric") ? content : "";
  }

  /** Reads rules, or compares them with the block before. */
  private void yaml(String name, String content) throws IOException {
    if (ruleText.isEmpty() || !name.isEmpty()) {
      take(name.isEmpty() ? "rules.yaml" : name, content);
      return;
    }
    String twin = LanguagePrinter.print(read("twin.yaml", content));
    assertEquals(
        LanguagePrinter.print(read("rules.distric", ruleText)),
        twin,
        "the YAML block has another meaning");
    ruleText = "";
  }

  private static Model read(String name, String text) {
    ReadResult read = new SourceReader().read(new SourceText(name, text));
    assertEquals(List.of(), read.diagnostics(), text);
    return read.model();
  }

  private void message(String json) throws Exception {
    new JsonObject(json);
    Files.writeString(folder.resolve("message.json"), json);
    ruleText = "";
    Terminal terminal = new Terminal(System.in, System.err, System.err, false);
    OfflineModel read =
        OfflineModel.read(folder.resolve(rules), terminal, Dialects.NONE).orElse(null);
    // Rules with MVEL are only used by commands.
    explained =
        read == null
            ? List.of()
            : new Explainer(read.model(), read.compile(), Dialects.NONE)
                .all(
                    Files.readAllBytes(folder.resolve("message.json")),
                    Instant.parse("2026-01-15T12:00:00Z").toEpochMilli(),
                    null);
  }

  /** Returns the actual result, with the reasons that the guide shows. */
  private String shown(String expected) {
    String matched =
        explained.stream()
            .filter(Explanation::matched)
            .map(Explanation::ruleId)
            .collect(Collectors.joining(", "));
    String reasons =
        explained.stream()
            .filter(e -> expected.contains("\n" + e.ruleId() + ": "))
            .map(e -> "\n" + e.ruleId() + ": " + e.reason())
            .collect(Collectors.joining());
    return ("matched: " + matched).strip() + reasons;
  }

  /** Returns the block of a guide if it has the output, with "…" for some of its lines. */
  private static String abridged(String output, String block) {
    String pattern =
        Stream.of(block.split("(?m)^…\n", -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*"));
    return output.matches("(?s)" + pattern) ? block : output;
  }

  /** Runs the commands of a block. */
  private String run(String content) {
    StringBuilder actual = new StringBuilder();
    for (String line : content.lines().toList()) {
      if (line.startsWith("$ distric ")) {
        int code = console.run(words(line.substring("$ distric ".length())));
        actual.append(line).append('\n').append(here(console.out())).append(here(console.err()));
        actual.append(code == 0 ? "" : "exit code " + code + "\n");
      }
    }
    return actual.toString();
  }

  private List<String> words(String line) {
    List<String> words = new ArrayList<>();
    for (String word : line.split(" ", -1)) {
      Path file = folder.resolve(word);
      words.add(Files.exists(file) ? file.toString() : word);
    }
    return words;
  }

  private String here(String output) {
    return output
        .replace(folder + "/", "")
        .lines()
        .map(String::stripTrailing)
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }
}
