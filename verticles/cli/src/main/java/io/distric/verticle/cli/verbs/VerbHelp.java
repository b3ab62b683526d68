package io.distric.verticle.cli.verbs;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Sets the help texts of a verb, and of the command above it. */
final class VerbHelp {

  private VerbHelp() {}

  static void describeList(CommandSpec command) {
    command
        .usageMessage()
        .commandListHeading("%nVerbs:%n")
        .footerHeading("%n")
        .footer(command.qualifiedName() + " VERB --help shows the options and an example.");
  }

  /** The options of other verbs stay in the parser as hidden ones, for {@link VerbCheck}. */
  static void describe(CommandSpec command, VerbSpec verb) {
    Set<String> own = OptionList.names(verb.options(), command);
    for (OptionSpec option : List.copyOf(command.options())) {
      if (!own.contains(option.longestName())) {
        command.remove(option).addOption(option.toBuilder().hidden(true).build());
      }
    }
    for (String text : verb.optionTexts()) {
      String[] parts = text.split(" ", 2);
      OptionSpec option = command.findOption(parts[0]);
      command.remove(option).addOption(option.toBuilder().description(parts[1]).build());
    }
    String synopsis = line(command, verb.arguments()) + (own.isEmpty() ? "" : " [OPTIONS]");
    command.usageMessage().customSynopsis(synopsis).description(verb.description());
  }

  static void layOut(CommandSpec command, String example) {
    UsageMessageSpec usage = command.usageMessage();
    usage.abbreviateSynopsis(true).optionListHeading("%nOptions:%n");
    usage.footerHeading("%nExample:%n").footer("  " + line(command, example));
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, VerbHelp::options);
  }

  /** Lists the options for the connection last, because they are equal for most verbs. */
  private static String options(Help help) {
    List<OptionSpec> own = new ArrayList<>(help.commandSpec().options());
    own.removeIf(OptionSpec::hidden);
    CommandSpec node = help.commandSpec().mixins().get("node");
    if (node == null || !own.contains(node.findOption("--url"))) {
      return help.optionListExcludingGroups(own);
    }
    List<OptionSpec> connection = own.stream().filter(node.options()::contains).toList();
    own.removeAll(connection);
    return "%s%nConnection:%n%s"
        .formatted(
            help.optionListExcludingGroups(own),
            help.optionListExcludingGroups(new ArrayList<>(connection)));
  }

  private static String line(CommandSpec command, String words) {
    return (command.qualifiedName() + " " + words).strip();
  }
}
