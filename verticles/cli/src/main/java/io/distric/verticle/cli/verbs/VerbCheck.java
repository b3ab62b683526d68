package io.distric.verticle.cli.verbs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Finds the options and arguments that a verb does not use.
 *
 * @param verbs all verbs of the command, by their words
 * @param ignored see {@link Verbs#ignoring}
 */
record VerbCheck(ParseResult parsed, VerbSpec verb, Map<String, VerbSpec> verbs, String ignored) {

  static final String ARGUMENTS = "ARGUMENTS";

  /** Returns the warnings, or throws a {@link ParameterException}. */
  List<String> warnings() {
    Set<String> own = names(verb.options());
    Set<String> accepted = names(ignored);
    accepted.removeAll(names(verb.refuses()));
    List<String> warnings = new ArrayList<>();
    for (OptionSpec option : parsed.matchedOptionsSet()) {
      String name = option.longestName();
      if (own.contains(name) || option.usageHelp()) {
        continue;
      }
      // Releases cannot tell a default value, as in --dry-run=false, from an absent option.
      if (!accepted.contains(name) && !Objects.equals(option.getValue(), option.initialValue())) {
        throw refusal("does not take " + withItsVerbs(name));
      }
      warnings.add(sentence("ignores " + withItsVerbs(name)));
    }
    if (hasFurtherArguments()) {
      String further = verb.arguments().isEmpty() ? "" : " after " + verb.arguments();
      if (!accepted.contains(ARGUMENTS)) {
        throw refusal("does not take arguments" + further);
      }
      warnings.add(sentence("ignores arguments" + further));
    }
    return warnings;
  }

  private String withItsVerbs(String option) {
    List<String> users =
        verbs.entrySet().stream()
            .filter(other -> names(other.getValue().options()).contains(option))
            .map(Map.Entry::getKey)
            .toList();
    return users.isEmpty() ? option : option + ", which is only for " + String.join(", ", users);
  }

  private boolean hasFurtherArguments() {
    int given = 0;
    for (PositionalParamSpec argument : parsed.matchedPositionalsSet()) {
      given += argument.originalStringValues().size();
    }
    String own = verb.arguments();
    return !own.contains("...") && given > (own.isEmpty() ? 0 : own.split(" ", -1).length);
  }

  private Set<String> names(String list) {
    return OptionList.names(list, parsed.commandSpec());
  }

  private ParameterException refusal(String fault) {
    return new ParameterException(parsed.commandSpec().commandLine(), sentence(fault));
  }

  private String sentence(String predicate) {
    return "'" + parsed.commandSpec().qualifiedName() + "' " + predicate;
  }
}
