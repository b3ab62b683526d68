package io.distric.verticle.cli.verbs;

import java.util.HashSet;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/** Reads the lists of options that {@link VerbSpec} describes. */
final class OptionList {

  private OptionList() {}

  /** Returns the words of a list, with the long names of its options in place of each mixin. */
  static Set<String> names(String list, CommandSpec command) {
    Set<String> names = new HashSet<>();
    for (String word : list.split(" ", -1)) {
      CommandSpec mixin = command.mixins().get(word);
      if (mixin != null) {
        mixin.options().forEach(option -> names.add(option.longestName()));
      } else if (word.equals(VerbCheck.ARGUMENTS) || command.optionsMap().containsKey(word)) {
        names.add(word);
      } else if (!word.isEmpty()) {
        throw new IllegalStateException(command.qualifiedName() + " has no option " + word);
      }
    }
    return names;
  }
}
