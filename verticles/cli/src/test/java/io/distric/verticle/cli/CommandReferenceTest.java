package io.distric.verticle.cli;

import static io.distric.verticle.cli.GeneratedPage.escape;
import static io.distric.verticle.cli.GeneratedPage.row;

import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.verbs.Verbs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates {@code docs/lists/commands.md} from the help texts of the commands. */
final class CommandReferenceTest {

  private static final String HEAD =
      """
      # Commands

      `distric COMMAND [VERB] --help` prints the same texts. [Error codes](errors.md) explains the errors of commands.

      An option of another verb causes a warning on standard error, or a usage error with the exit code 2.
      In the examples, replace `$id` with an id, such as one from `distric instance list`.

      `CommandReferenceTest` generates this page.

      | group | command | purpose |
      |---|---|---|
      """;

  private static final String TABLE = "\n| argument | meaning |\n|---|---|\n";
  private static final String COMMON = "[Common options](#common-options)";

  private final List<CommandName> listed =
      Arrays.stream(CommandName.values()).filter(name -> !name.group().isEmpty()).toList();
  private final StringBuilder page = new StringBuilder(HEAD);
  private final List<OptionSpec> commonOptions = new ArrayList<>();
  private final Map<String, String> firstCommandByRow = new HashMap<>();

  @Test
  void shouldKeepTheReferenceUpToDate() throws IOException {
    // when
    for (CommandName name : listed) {
      String link = "[`%s`](#distric-%1$s)".formatted(name.word());
      page.append(row(name.group(), link, escape(name.description())));
    }
    page.append("\n## Common options\n").append(TABLE);
    for (Object options : List.of(new NodeOption(), new OutputOption())) {
      commonOptions.addAll(new CommandLine(options).getCommandSpec().options());
    }
    commonOptions.forEach(option -> page.append(rowOf(option)));
    listed.forEach(name -> addCommand(Verbs.expand(name.line()).getCommandSpec(), "##"));

    // then
    GeneratedPage.assertUpToDate("commands.md", page.toString());
  }

  private void addCommand(CommandSpec command, String heading) {
    page.append("\n%s %s\n".formatted(heading, command.qualifiedName()));
    for (String line : command.usageMessage().customSynopsis()) {
      page.append("\n`").append(line).append("`\n");
    }
    addDescription(command.usageMessage().description());
    addArguments(command);
    addFooter(command);
    command.subcommands().values().stream()
        .distinct()
        .forEach(sub -> addCommand(sub.getCommandSpec(), "###"));
  }

  private void addFooter(CommandSpec command) {
    String[] footer = command.usageMessage().footer();
    if (!command.subcommands().isEmpty()) {
      String anchor = command.qualifiedName().replace(' ', '-');
      List<String> links =
          command.subcommands().keySet().stream()
              .map(verb -> "[`%s`](#%s-%1$s)".formatted(verb, anchor))
              .toList();
      page.append("\nVerbs: ").append(String.join(", ", links)).append(".\n");
    } else if (command.parent() != null) {
      page.append("\nExample: `").append(footer[0].strip()).append("`\n");
    } else {
      addDescription(footer);
    }
  }

  /** Keeps the lines of descriptions that are laid out for a terminal, such as lists of actions. */
  private void addDescription(String[] lines) {
    String text = String.join("\n", lines).replace("%n", "\n").replace("%%", "%");
    if (text.contains("  ") || text.contains("\n\n")) {
      page.append("\n```text\n").append(text.stripTrailing()).append("\n```\n");
    } else if (!text.isBlank()) {
      page.append('\n').append(escape(text.strip())).append('\n');
    }
  }

  private void addArguments(CommandSpec command) {
    List<OptionSpec> common =
        command.mixins().values().stream()
            .filter(CommandReferenceTest::isCommon)
            .flatMap(mixin -> mixin.options().stream())
            .filter(command.options()::contains)
            .filter(option -> !command.findOption(option.longestName()).hidden())
            .toList();
    List<ArgSpec> own = new ArrayList<>(command.positionalParameters());
    command.options().stream().filter(option -> !option.usageHelp()).forEach(own::add);
    own.removeIf(argument -> argument.hidden() || common.contains(argument));
    addOwnArguments(command, own);
    List<String> names = common.stream().map(it -> "`" + it.longestName() + "`").toList();
    if (!names.isEmpty()) {
      String taken = names.size() == commonOptions.size() ? "all" : String.join(", ", names);
      page.append("\n%s: %s.\n".formatted(COMMON, taken));
    }
  }

  /** Links to an earlier command in place of the options that its table already explains. */
  private void addOwnArguments(CommandSpec command, List<ArgSpec> arguments) {
    Map<String, List<ArgSpec>> byFirstCommand = new LinkedHashMap<>();
    for (ArgSpec argument : arguments) {
      String first = firstCommandByRow.putIfAbsent(rowOf(argument), command.qualifiedName());
      if (first != null && argument.isOption() && !argument.required()) {
        byFirstCommand.computeIfAbsent(first, _ -> new ArrayList<>()).add(argument);
      }
    }
    byFirstCommand.values().removeIf(shared -> shared.size() == 1);
    List<ArgSpec> explained = new ArrayList<>(arguments);
    byFirstCommand.values().forEach(explained::removeAll);
    if (!arguments.isEmpty()) {
      page.append(TABLE);
    }
    explained.forEach(argument -> page.append(rowOf(argument)));
    byFirstCommand.forEach(this::addSharedOptions);
  }

  private void addSharedOptions(String command, List<ArgSpec> options) {
    List<String> names =
        options.stream().map(it -> "`" + ((OptionSpec) it).longestName() + "`").toList();
    String link = "See [`%s`](#%s).".formatted(command, command.replace(' ', '-'));
    page.append(row(String.join(", ", names), link));
  }

  private static String rowOf(ArgSpec argument) {
    String meaning = String.join(" ", argument.description()).replaceAll("\\s+", " ");
    boolean required = argument.isOption() && argument.required() && argument.group() == null;
    return row("`" + usage(argument) + "`", escape(meaning) + (required ? " Required." : ""));
  }

  private static String usage(ArgSpec argument) {
    String label = argument.paramLabel();
    if (argument instanceof OptionSpec option) {
      return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + label);
    }
    String values = argument.isMultiValue() ? label + "..." : label;
    return argument.arity().min() == 0 ? "[" + values + "]" : values;
  }

  private static boolean isCommon(CommandSpec mixin) {
    return mixin.userObject() instanceof NodeOption || mixin.userObject() instanceof OutputOption;
  }
}
