package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.verbs.Verbs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

@Tag("slow")
final class VerbsTest {

  private static final StubNode NODE = new StubNode();
  private static final List<CommandSpec> VERBS =
      Stream.of(CommandName.values())
          .flatMap(name -> leaves(Verbs.expand(name.line())))
          .filter(command -> command.parent() != null)
          .toList();

  private final Console console = new Console();

  @AfterAll
  static void stop() {
    NODE.close();
  }

  @Test
  void shouldPrintAValidExampleForEachVerb() {
    assertTrue(VERBS.size() > 100, VERBS.size() + " verbs were found");
    for (CommandSpec verb : VERBS) {
      // when
      String name = verb.qualifiedName().replaceFirst("distric ", "");
      assertEquals(0, console.run(name + " --help"), name);

      // then
      String example = console.out().lines().toList().getLast();
      assertTrue(example.startsWith("  distric " + name), console.out());
      assertEquals(List.of(), ExampleLine.problems(example.replaceFirst("  distric ", "")));
    }
  }

  @Test
  void shouldGiveEachOptionToAVerb() {
    // given
    Set<String> hidden = new TreeSet<>();
    Set<String> shown = new TreeSet<>();

    // when
    for (CommandSpec verb : VERBS) {
      for (OptionSpec option : verb.options()) {
        String name = verb.userObject().getClass().getSimpleName() + " " + option.longestName();
        (option.hidden() ? hidden : shown).add(name);
      }
    }

    // then
    hidden.removeAll(shown);
    assertEquals(Set.of("DataCommand --namespace", "NamespaceCommand --namespace"), hidden);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "task logs --help | --follow | --carry",
        "task -h logs | --follow | --status",
        "help task logs | --follow | --undo",
        "task --help | logs | cancel",
        "approval --help | Verbs: | --url",
        "worker --help | scale | --host",
        "help gossip keys use | --keyring | generate"
      })
  void shouldPrintOnlyTheRequestedHelp(String line, String present, String absent) {
    assertEquals(0, console.run(line), console.err());
    assertTrue(console.out().contains(present), console.out());
    assertFalse(console.out().contains(absent), console.out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "instance --reason list cancel i1 | cancel?reason=list",
        "instance --now -ojson --reason=show cancel i1 | now=true&reason=show",
        "instance cancel list | /list/cancel",
        "instance -- show -x | /-x",
        "instance show -- --help | /--help",
        "task show run | /run",
        "cluster drain init | init",
        "cluster transferLeader n2 | n2",
        "pause task_type list | /task-types/list/pause",
        "approval | GET /api/v1/proposals"
      })
  void shouldFindTheVerb(String line, String request) {
    ask(line);

    assertTrue(NODE.seen.getFirst().contains(request), NODE.seen::toString);
    assertFalse(console.err().contains("warning"), console.err());
  }

  @Test
  void shouldFindTheVerbInAFileOfArguments(@TempDir Path folder) throws IOException {
    ask("instance @" + Files.writeString(folder.resolve("arguments"), "--now cancel i1"));

    assertTrue(NODE.seen.getFirst().contains("/i1/cancel"), NODE.seen::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "instance cancel i1 | --status failed | ignores --status, which is only for list",
        "instance retry i1 | --reason late | ignores --reason, which is only for cancel",
        "instance show i1 | --dry-run=false | ignores --dry-run",
        "instance cancel i1 | i2 | ignores arguments after ID",
        "instance move i1 | --workflow order | no effect without --all",
        "instance signal i1 paid | --workflow order | no effect without --business-key",
        "dead-letter show | i1 | ignores arguments",
        "dead-letter discard i1 | --step pay | filters and --all have no effect",
        "message send {} | -f - | --file has no effect",
        "audit verify | --after 0 | ignores --after"
      })
  void shouldWarnOfWordsWithoutEffect(String line, String words, String warning) {
    // given
    int code = ask(line);
    String request = NODE.seen.getFirst();

    // when
    assertEquals(code, ask(line + " " + words));

    // then
    assertEquals(request, NODE.seen.getFirst());
    assertTrue(console.err().startsWith("distric: warning: "), console.err());
    assertTrue(console.err().contains(warning), console.err());
  }

  @Test
  void shouldWarnOfAnOptionOfTheOuterCommand() {
    assertEquals(0, console.run("gossip --zone a keys generate"));
    assertTrue(console.err().contains("ignores --zone before 'keys'"), console.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "instance show i1 --dry-run | only for cancel, retry, restart, move",
        "instance retry i1 --carry a.b=1 | see distric instance retry --help",
        "instance count --status failed | does not take --status",
        "bulk retry --all --to latest | only for move",
        "bulk cancel i1 --all | does not take arguments",
        "table clear blocked 4111 | does not take arguments after NAME",
        "task cancel t1 | use one of: list, show, why, logs, release, run",
        "token | needs a verb"
      })
  void shouldRefuseBeforeAnyRequest(String line, String error) {
    assertEquals(2, ask(line));
    assertTrue(console.err().contains(error), console.err());
    assertEquals(List.of(), NODE.seen);
  }

  @Test
  void shouldCreateOnlyTheGivenVerb() {
    CommandLine line = CommandName.CLUSTER.line();

    line.parseArgs("status");

    assertEquals(Set.of("status"), line.getSubcommands().keySet());
  }

  /** Runs a command with the address of the node before its verb. */
  private int ask(String line) {
    NODE.seen.clear();
    return console.run(line.replaceFirst("\\S+", "$0 --url " + NODE.url()));
  }

  private static Stream<CommandSpec> leaves(CommandLine line) {
    return line.getSubcommands().isEmpty()
        ? Stream.of(line.getCommandSpec())
        : line.getSubcommands().values().stream().flatMap(VerbsTest::leaves);
  }
}
