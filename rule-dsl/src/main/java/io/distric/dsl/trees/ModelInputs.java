package io.distric.dsl.trees;

import io.distric.dsl.trees.ModelSettings.Categories;
import io.distric.dsl.trees.ModelSettings.Source;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The inputs of a model and their categories. Only the reader of its file changes them. */
final class ModelInputs {

  static final int COUNT_MAX = 10_000;

  /** The hint for an input whose categories the declaration must list. */
  static final String LIST_THEM =
      "list them in the order of their codes: with { categories: { NAME: [...] } }";

  final int count;

  /** Empty if the model was trained without names. */
  final List<String> names;

  /** The inputs that the trees treat as categories. */
  final Set<Integer> categorical;

  /** For each input with named categories, the code of each name. */
  final Map<Integer, Map<String, Integer>> codes = new HashMap<>();

  /** The inputs that take either the name of a category or a plain number. */
  final Set<Integer> alsoNumbers = new HashSet<>();

  final List<Doubt> doubts = new ArrayList<>();

  /** Whether a file of LightGBM has another number of lists of names than categorical inputs. */
  boolean mixed;

  /** Inputs with equal names share their codes, because thousands can have one long list. */
  private final Map<List<String>, Map<String, Integer>> codesOfLists = new HashMap<>();

  private final Map<Integer, Categories> declared = new HashMap<>();

  /** For each input that a node reads, the highest code that a node lists, or -1. */
  private final Map<Integer, Integer> highestCodes = new HashMap<>();

  ModelInputs(
      int count,
      List<String> names,
      Set<Integer> categorical,
      List<List<TreeNode>> trees,
      ModelSettings settings) {
    if (count > COUNT_MAX) {
      throw ModelException.of(
          "the model has " + count + " inputs; train it with at most " + COUNT_MAX);
    }
    if (count < 1 || (!names.isEmpty() && names.size() != count)) {
      throw ModelException.damaged("it has " + count + " inputs and " + names.size() + " names");
    }
    this.count = count;
    this.names = names;
    this.categorical = categorical;
    trees.forEach(tree -> tree.forEach(this::noteUse));
    for (Categories given : settings.categories()) {
      // The checker reports an input that the file does not have.
      declared.put(names.isEmpty() ? given.position() : names.indexOf(given.input()), given);
    }
  }

  private void noteUse(TreeNode node) {
    switch (node) {
      case TreeNode.Leaf _ -> {}
      case TreeNode.Split split -> highestCodes.putIfAbsent(split.input(), -1);
      case TreeNode.Choice choice ->
          highestCodes.merge(
              choice.input(), choice.categories().stream().reduce(-1, Math::max), Math::max);
    }
  }

  /** Whether an input has any influence on the score. */
  boolean isUsed(int input) {
    return highestCodes.containsKey(input);
  }

  /** Where the declaration says that the names of an input's categories are. */
  Optional<Source> source(int input) {
    return Optional.ofNullable(declared.get(input)).map(Categories::source);
  }

  /** The names that the declaration lists for an input. */
  List<String> listed(int input) {
    Categories given = declared.get(input);
    return given == null ? List.of() : given.names().stream().map(ModelInputs::nameOf).toList();
  }

  private static String nameOf(Value value) {
    return switch (value) {
      case Value.Text(var text) -> text;
      case Value.Num(var number) -> number.toPlainString();
      default -> Json.text(value);
    };
  }

  /** Gives an input the names that the declaration lists. */
  void useListed(int input) {
    List<String> listed = listed(input);
    int highest = highestCodes.getOrDefault(input, -1);
    if (highest >= listed.size()) {
      throw misfit(
          input, "lists %d names, but the trees use the code %d".formatted(listed.size(), highest));
    }
    if (!name(input, listed)) {
      throw misfit(input, "lists a name twice");
    }
  }

  /** Gives an input the names that the file has. */
  void useStored(int input, List<String> stored) {
    if (!name(input, stored)) {
      doubt(
          input,
          "has two categories with the same spelling",
          "train with categories that are all texts or all integers");
    }
  }

  /** The code of a category is its position. Returns whether all names differ. */
  private boolean name(int input, List<String> categories) {
    Map<String, Integer> byName = codesOfLists.computeIfAbsent(categories, ModelInputs::codesOf);
    codes.put(input, byName);
    return byName.size() == categories.size();
  }

  private static Map<String, Integer> codesOf(List<String> categories) {
    Map<String, Integer> byName = new HashMap<>();
    for (int i = 0; i < categories.size(); i++) {
      byName.put(categories.get(i), i);
    }
    return byName;
  }

  void doubt(int input, String reason, String hint) {
    add(new Doubt(input, false, reason, hint));
  }

  void add(Doubt doubt) {
    if (isUsed(doubt.input()) && doubts.stream().noneMatch(it -> it.input() == doubt.input())) {
      doubts.add(doubt);
    }
  }

  /** Returns the exception for an entry of {@code categories} that contradicts the file. */
  ModelException misfit(int input, String problem) {
    return ModelException.of("for the input %s, 'categories' %s".formatted(shown(input), problem));
  }

  String shown(int input) {
    Categories given = declared.get(input);
    if (given != null) {
      return "'" + given.input() + "'";
    }
    return names.isEmpty() ? "number " + (input + 1) : "'" + names.get(input) + "'";
  }
}
