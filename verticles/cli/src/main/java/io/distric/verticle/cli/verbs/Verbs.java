package io.distric.verticle.cli.verbs;

import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.HelpOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Confined to the thread that parses the arguments. The subcommands of a command.
 *
 * <p>Only the subcommand in the arguments is created, so that the others do not slow the start.
 */
public final class Verbs implements IParameterPreprocessor {

  private record Subcommand(Supplier<CliCommand> command, String example) {}

  private final Map<String, Subcommand> subcommands = new LinkedHashMap<>();
  private final Map<String, VerbSpec> specs = new LinkedHashMap<>();

  /** Releases also accept the name of a constant, such as {@code transferLeader}. */
  private final Map<String, String> aliases = new LinkedHashMap<>();

  private final List<String> description;
  private String ignored = "";
  private String advice = "";
  private @Nullable String defaultVerb;

  private Verbs(List<String> description) {
    this.description = description;
  }

  /**
   * Declares the verbs that one class runs.
   *
   * @param verbs constants with a {@link VerbSpec}
   * @param description paragraphs above the list of verbs
   */
  public static <V extends Enum<V>> Verbs of(
      V[] verbs, Function<V, CliCommand> command, String... description) {
    Verbs all = new Verbs(List.of(description));
    for (V verb : verbs) {
      String word = word(verb);
      VerbSpec spec = spec(verb);
      all.specs.put(word, spec);
      all.aliases.put(verb.name(), word);
      all.add(word, () -> command.apply(verb), spec.example());
    }
    return all;
  }

  /** Adds a verb that has a class of its own, with the words of an example after the verb. */
  public Verbs add(String word, Supplier<CliCommand> command, String example) {
    subcommands.put(word, new Subcommand(command, example));
    return this;
  }

  /**
   * Lists the options that releases accept with verbs that do not use them. These cause a warning.
   * Any other option of another verb is refused, so do not add new options here.
   */
  public Verbs ignoring(String options) {
    ignored = options;
    return this;
  }

  /** Sets the verb that runs if the arguments have none. */
  public Verbs byDefault(Enum<?> verb) {
    defaultVerb = word(verb);
    return this;
  }

  /** Adds a sentence to the error for a missing or unknown verb. */
  public Verbs advising(String sentence) {
    advice = ". " + sentence;
    return this;
  }

  /** Returns a command that has only these verbs. Their options can also precede them. */
  public CommandLine line() {
    CommandSpec command = CommandSpec.create();
    command.usageMessage().description(description.toArray(String[]::new));
    return attach(new CommandLine(command), defaultVerb == null ? "VERB" : "[VERB]");
  }

  /** Adds these verbs to a command that also runs without a verb, and has options of its own. */
  public CommandLine below(CliCommand command) {
    return attach(new CommandLine(command), "[VERB]");
  }

  /** Creates all subcommands of a command, for its help. */
  public static CommandLine expand(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    if (command.preprocessor() instanceof Verbs verbs) {
      verbs.subcommands.keySet().forEach(word -> verbs.create(command, word));
      VerbHelp.describeList(command);
    }
    line.getSubcommands().values().forEach(Verbs::expand);
    return line;
  }

  /**
   * Returns a warning for each option without effect.
   *
   * @throws ParameterException if the verb refuses an option or an argument
   */
  public static List<String> check(ParseResult parsed) {
    List<String> warnings = new ArrayList<>();
    String name = parsed.asCommandLineList().getLast().getCommandSpec().qualifiedName();
    for (ParseResult outer = parsed; outer.hasSubcommand(); outer = outer.subcommand()) {
      ParseResult inner = outer.subcommand();
      String word = inner.commandSpec().name();
      for (OptionSpec option : outer.matchedOptionsSet()) {
        warnings.add("'%s' ignores %s before '%s'".formatted(name, option.longestName(), word));
      }
      if (outer.commandSpec().preprocessor() instanceof Verbs verbs) {
        VerbSpec verb = verbs.specs.get(word);
        if (verb != null) {
          warnings.addAll(new VerbCheck(inner, verb, verbs.specs, verbs.ignored).warnings());
        }
      }
    }
    return warnings;
  }

  /** Returns the word of the user for a constant, such as {@code transfer-leader}. */
  public static String word(Enum<?> verb) {
    return verb.name().replaceAll("[A-Z]", "-$0").replace('_', '-').toLowerCase(Locale.ROOT);
  }

  @Override
  public boolean preprocess(
      Stack<String> lastFirst, CommandSpec command, ArgSpec none, Map<String, Object> info) {
    if (command.userObject() == null) {
      putVerbFirst(lastFirst.reversed(), command);
    } else {
      lastFirst.stream().filter(subcommands::containsKey).forEach(word -> create(command, word));
    }
    return false;
  }

  private void putVerbFirst(List<String> arguments, CommandSpec command) {
    int index = indexOfVerb(arguments);
    boolean asksForHelp = arguments.contains("--help") || arguments.contains("-h");
    String word = asksForHelp ? null : defaultVerb;
    if (index < arguments.size()) {
      String given = arguments.remove(index);
      word = aliases.getOrDefault(given, given);
    }
    if (word != null && subcommands.containsKey(word)) {
      create(command, word);
      arguments.addFirst(word);
    } else if (asksForHelp) {
      arguments.clear();
      arguments.add("--help");
    } else {
      throw new ParameterException(
          command.commandLine(),
          "'%s' %s; use one of: %s%s"
              .formatted(
                  command.qualifiedName(),
                  word == null ? "needs a verb" : "has no verb '" + word + "'",
                  String.join(", ", subcommands.keySet()),
                  advice));
    }
  }

  /** Skips options and their values, which can be equal to a verb. */
  private int indexOfVerb(List<String> arguments) {
    if (arguments.isEmpty() || !arguments.getFirst().startsWith("-")) {
      return 0;
    }
    CliCommand any = subcommands.values().iterator().next().command().get();
    Map<String, OptionSpec> options = CommandSpec.forAnnotatedObject(any).optionsMap();
    int index = 0;
    while (index < arguments.size() && arguments.get(index).startsWith("-")) {
      String word = arguments.get(index++);
      if (word.equals("--")) {
        break;
      }
      OptionSpec option = options.get(word);
      index += option == null ? 0 : option.arity().min();
    }
    return index;
  }

  private void create(CommandSpec command, String word) {
    if (command.subcommands().containsKey(word)) {
      return;
    }
    Subcommand subcommand = Objects.requireNonNull(subcommands.get(word));
    CommandLine line = new CommandLine(subcommand.command().get());
    command.addSubcommand(word, line);
    VerbSpec verb = specs.get(word);
    if (verb != null) {
      VerbHelp.describe(line.getCommandSpec(), verb);
    }
    VerbHelp.layOut(line.getCommandSpec(), subcommand.example());
    line.addMixin("help", new HelpOption());
  }

  private CommandLine attach(CommandLine line, String label) {
    line.getCommandSpec().preprocessor(this).usageMessage().synopsisSubcommandLabel(label);
    return line;
  }

  private static VerbSpec spec(Enum<?> verb) {
    try {
      return Objects.requireNonNull(
          verb.getDeclaringClass().getField(verb.name()).getAnnotation(VerbSpec.class),
          "each verb needs a @VerbSpec");
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("each enum constant is a field", e);
    }
  }
}
