package io.distric.dsl.trees;

import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * The facts about a training that its file lacks, and that the declaration of the model gives.
 *
 * @param verify the CSV file with rows and the library's scores, relative to the source
 * @param missing the number that XGBoost treats as a missing value
 */
public record ModelSettings(
    Optional<String> verify,
    Optional<Rounds> rounds,
    Optional<BigDecimal> missing,
    List<Categories> categories) {

  /** A declaration without settings. */
  public static final ModelSettings NONE =
      new ModelSettings(Optional.empty(), Optional.empty(), Optional.empty(), List.of());

  public ModelSettings {
    categories = List.copyOf(categories);
  }

  /** The rounds of XGBoost that count after early stopping. */
  public enum Rounds {
    /** Up to the best round, as in the estimators for scikit-learn. */
    BEST,
    /** All rounds, as in a {@code Booster}. */
    ALL
  }

  /** Where the names of the categories of an input are. */
  public enum Source {
    /** The file has them. */
    FILE,
    /** There are none: the value of the input is the code. */
    CODES,
    /** The declaration lists them. */
    LIST
  }

  /**
   * The categories of one input.
   *
   * @param position the place of the input in the declaration, for files without names of inputs
   * @param names for {@link Source#LIST}: texts, numbers or booleans, in the order of their codes
   */
  public record Categories(String input, int position, Source source, List<Value> names) {
    public Categories {
      names = List.copyOf(names);
    }
  }

  /** Returns the same settings with other rounds. */
  public ModelSettings withRounds(Rounds other) {
    return new ModelSettings(verify, Optional.of(other), missing, categories);
  }
}
