package io.distric.dsl.trees;

import io.distric.dsl.trees.ModelSettings.Source;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the input of each list of names in a file of LightGBM. The file has one list for each
 * column of pandas with categories, in the order of the columns, but does not name the columns.
 * Usually they are the categorical inputs. But an ordered category becomes a numeric input, and a
 * categorical input can be a column of plain integers. So this class looks at all pairings that
 * keep the order and fit the values that the training has seen.
 */
final class LightGbmCategories {

  private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?");

  /** From this size on, a floating-point number stands for several integers. */
  private static final double INEXACT = 0x1p53;

  /** Maximum number of names in the possible lists of all inputs together. */
  private static final int NAMES_MAX = 10_000_000;

  private static final String UNPAIRED =
      "name each column of pandas that had categories: with { categories: { COLUMN: \"file\" } };"
          + " for a column of plain numbers, write \"codes\" there";

  private final ModelInputs inputs;
  private final List<JsonPart> lists;
  private final List<Seen> seen;
  private final List<Integer> categorical;

  /** The input of each list in the usual pairing; empty if the file rules that pairing out. */
  private final List<Integer> usual;

  /**
   * The values of an input in the training.
   *
   * @param highest the highest value; -1 if there is none, and infinite if they cannot be codes
   * @param fromZero whether they can be all codes of a list
   */
  private record Seen(double highest, boolean fromZero) {

    /** Reads {@code none}, a range such as {@code [0:2]}, or codes such as {@code -1:0:1}. */
    static Seen of(String info) {
      if (info.equals("none")) {
        return new Seen(-1, false);
      }
      double[] values =
          Stream.of(info.replace("[", "").replace("]", "").split(":", -1))
              .mapToDouble(LightGbmFile::number)
              .sorted()
              .toArray();
      double highest = values[values.length - 1];
      if (!info.startsWith("[")) {
        return new Seen(highest, true);
      }
      boolean codes = values[0] >= 0 && values[0] % 1 == 0 && highest % 1 == 0;
      return new Seen(codes ? highest : Double.POSITIVE_INFINITY, values[0] == 0);
    }
  }

  LightGbmCategories(ModelInputs inputs, List<JsonPart> lists, List<String> infos) {
    this.inputs = inputs;
    this.lists = lists;
    this.seen =
        IntStream.range(0, inputs.count)
            .mapToObj(i -> Seen.of(lists.isEmpty() || i >= infos.size() ? "none" : infos.get(i)))
            .toList();
    this.categorical = inputs.categorical.stream().sorted().toList();
    inputs.mixed = !lists.isEmpty() && lists.size() != categorical.size();
    this.usual = isPossible(categorical) ? categorical : List.of();
  }

  private boolean isPossible(List<Integer> pairing) {
    return pairing.size() == lists.size()
        && IntStream.range(0, lists.size()).allMatch(list -> canHave(pairing.get(list), list))
        && IntStream.range(0, inputs.count).allMatch(it -> canLack(it) || pairing.contains(it));
  }

  /** Gives the inputs their names, and notes those that are not certain. */
  void read() {
    BitSet[] before = pairedBefore();
    if (!before[inputs.count].get(lists.size())) {
      if (IntStream.range(0, inputs.count).anyMatch(it -> inputs.source(it).isPresent())) {
        throw ModelException.of(
            "its %d lists of categories do not fit the inputs that 'categories' names; %s"
                .formatted(lists.size(), UNPAIRED));
      }
      IntStream.range(0, inputs.count).forEach(this::guess);
      return;
    }
    // Goes backwards through all complete pairings. 'after' has the numbers of lists to the left.
    BitSet after = new BitSet();
    after.set(lists.size());
    long names = 0;
    for (int input = inputs.count - 1; input >= 0; input--) {
      BitSet here = new BitSet();
      List<Integer> candidates = new ArrayList<>();
      boolean mayLack = false;
      for (int list : before[input].stream().toArray()) {
        if (after.get(list) && canLack(input)) {
          mayLack = true;
          here.set(list);
        }
        if (after.get(list + 1) && fits(input, list)) {
          candidates.add(list);
          here.set(list);
        }
      }
      names += candidates.stream().mapToLong(list -> 1 + lists.get(list).items().size()).sum();
      if (names > NAMES_MAX) {
        throw ModelException.of("its inputs can have more than " + NAMES_MAX + " categories");
      }
      name(input, candidates, mayLack);
      after = here;
    }
  }

  /** Returns for each input how many lists the inputs before it can have together. */
  private BitSet[] pairedBefore() {
    BitSet[] before = new BitSet[inputs.count + 1];
    before[0] = new BitSet();
    before[0].set(0);
    for (int input = 0; input < inputs.count; input++) {
      before[input + 1] = canLack(input) ? (BitSet) before[input].clone() : new BitSet();
      for (int list : before[input].stream().toArray()) {
        if (list < lists.size() && fits(input, list)) {
          before[input + 1].set(list + 1);
        }
      }
    }
    return before;
  }

  private boolean canLack(int input) {
    return inputs.source(input).orElse(null) != Source.FILE;
  }

  private boolean canHave(int input, int list) {
    return inputs.source(input).orElse(null) != Source.CODES
        && seen.get(input).highest() < lists.get(list).items().size();
  }

  /** Beside the usual pairing, only one counts in which the values span the whole list. */
  private boolean fits(int input, int list) {
    Seen values = seen.get(input);
    boolean spans = values.fromZero() && values.highest() == lists.get(list).items().size() - 1;
    return canHave(input, list) && (usual.isEmpty() || usual.get(list) == input || spans);
  }

  private void name(int input, List<Integer> candidates, boolean mayLack) {
    if (inputs.source(input).orElse(null) == Source.LIST) {
      inputs.useListed(input);
      return;
    }
    if (candidates.isEmpty()) {
      return;
    }
    JsonPart first = lists.get(candidates.getFirst());
    boolean oneList = candidates.stream().allMatch(list -> lists.get(list).equals(first));
    if (!inputs.isUsed(input) || (oneList && (!mayLack || differsFromNumbers(first)))) {
      use(input, first);
      if (mayLack) {
        inputs.alsoNumbers.add(input);
      }
    } else {
      guess(input);
    }
  }

  /** A file with one list for each categorical input still loads, with the usual pairing. */
  private void guess(int input) {
    if (inputs.mixed) {
      throw ModelException.of(
          "it does not say which inputs its lists of categories belong to; " + UNPAIRED);
    }
    inputs.doubt(input, "may be one of the columns whose categories the file lists", UNPAIRED);
    if (categorical.contains(input)) {
      use(input, lists.get(categorical.indexOf(input)));
    }
  }

  private void use(int input, JsonPart list) {
    if (list.items().stream().anyMatch(LightGbmCategories::isRounded)) {
      inputs.doubt(
          input,
          "has categories that are long numbers, which pandas has rounded",
          "train with a column of texts, or of the type Int64");
    }
    inputs.useStored(input, list.items().stream().map(JsonPart::category).toList());
  }

  private static boolean isRounded(JsonPart name) {
    return name.isNumber()
        && !name.isInteger()
        && Math.abs(Double.parseDouble(name.text())) >= INEXACT;
  }

  /** Whether a value shows by itself if it is a name: no name is a number other than its code. */
  private static boolean differsFromNumbers(JsonPart list) {
    return IntStream.range(0, list.items().size())
        .allMatch(
            code -> {
              String name = list.items().get(code).category();
              String number = name.replace("false", "0").replace("true", "1");
              return !NUMBER.matcher(number).matches() || number.equals(Integer.toString(code));
            });
  }
}
