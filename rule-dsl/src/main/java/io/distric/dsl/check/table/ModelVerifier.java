package io.distric.dsl.check.table;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.Prediction;
import io.distric.dsl.read.ScoreRows;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.trees.ModelSettings.Rounds;
import io.distric.dsl.trees.TreeModel;
import io.distric.dsl.value.Value;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares the scores of a model with those that its library has written to a file. */
record ModelVerifier(
    TrainedModel model, ModelFile file, TreeModel trees, ItemDiagnostics diagnostics) {

  /** Relative to the score, or to the mean size of all scores. XGBoost adds with 7 digits. */
  private static final double TOLERANCE = 1e-5;

  private static final Pattern NUMBER =
      Pattern.compile(
          "[-+]?([0-9]{1,400}(\\.[0-9]{0,400})?|\\.[0-9]{1,400})([eE][-+]?[0-9]{1,3})?");
  private static final String FORM =
      "put a CSV file beside the rule file, with a column for each input and the library's score as"
          + " the last column";

  void check() {
    file.settings().verify().ifPresentOrElse(this::verify, this::warnOfRounds);
  }

  private void warnOfRounds() {
    if (trees.hasRoundsAfterBest() && file.settings().rounds().isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.MODEL_ROUNDS,
          model.span(),
          ("model '%s' is computed with all its rounds, although its training has stopped early"
                  + " and found a better one")
              .formatted(model.name()),
          "add with { rounds: \"best\" } for the scores of XGBClassifier and XGBRegressor, or with"
              + " { rounds: \"all\" } for those of Booster.predict");
    }
  }

  private void verify(String name) {
    List<ScoreRows.Row> rows;
    try {
      if (!file.hasScores() && !name.toLowerCase(Locale.ROOT).endsWith(".csv")) {
        throw new IOException("its name does not end with .csv");
      }
      List<String> inputs = model.inputs().stream().map(Expr.Entry::key).toList();
      rows = ScoreRows.read(file.scores(), inputs, trees.inputs().isEmpty()).rows();
    } catch (IOException e) {
      error("cannot be verified with the file '%s': %s".formatted(name, e.getMessage()), FORM);
      return;
    }
    Prediction prediction = new Prediction(model);
    List<ScoreRows.Row> wrong = differing(prediction, rows);
    if (!wrong.isEmpty()) {
      ScoreRows.Row first = wrong.getFirst();
      error(
          "differs from its library in %d of %d rows: it gives %s for line %d of '%s', which has %s"
              .formatted(
                  wrong.size(),
                  rows.size(),
                  (float) score(prediction, first),
                  first.line(),
                  name,
                  first.score()),
          otherRounds(rows).or(() -> unknownCell(prediction, first)).orElseGet(this::causes));
    }
  }

  private static List<ScoreRows.Row> differing(Prediction prediction, List<ScoreRows.Row> rows) {
    double mean = rows.stream().mapToDouble(row -> Math.abs(row.score())).average().orElse(0);
    return rows.stream().filter(row -> !agrees(score(prediction, row), row.score(), mean)).toList();
  }

  private static boolean agrees(double own, double library, double mean) {
    return Math.abs(own - library) <= TOLERANCE * Math.max(Math.abs(library), mean);
  }

  private static double score(Prediction prediction, ScoreRows.Row row) {
    return prediction.score(
        IntStream.range(0, row.cells().size())
            .mapToObj(input -> value(prediction, input, row.cells().get(input)))
            .toArray(Value[]::new));
  }

  /** Returns the value that a message has for a cell. CSV does not tell texts from numbers. */
  private static Value value(Prediction prediction, int input, String cell) {
    Value text = new Value.Text(cell);
    if (!Double.isNaN(prediction.number(input, text))) {
      return text;
    }
    String word = cell.strip().toLowerCase(Locale.ROOT).replace(',', '.');
    return switch (word) {
      case "", "nan" -> Value.Missing.MISSING;
      case "true", "false" -> new Value.Bool(word.equals("true"));
      case "inf", "-inf" -> new Value.Num(new BigDecimal(word.replace("inf", "1e999")));
      default -> NUMBER.matcher(word).matches() ? new Value.Num(new BigDecimal(word)) : text;
    };
  }

  private Optional<String> otherRounds(List<ScoreRows.Row> rows) {
    for (Rounds rounds : Rounds.values()) {
      TrainedModel other =
          model.withContent(Optional.of(file.withSettings(file.settings().withRounds(rounds))));
      if (other.trees().isPresent() && differing(new Prediction(other), rows).isEmpty()) {
        return Optional.of(
            "all rows agree with { rounds: \"%s\" }"
                .formatted(rounds.name().toLowerCase(Locale.ROOT)));
      }
    }
    return Optional.empty();
  }

  private Optional<String> unknownCell(Prediction prediction, ScoreRows.Row row) {
    for (int input = 0; input < row.cells().size(); input++) {
      Value value = value(prediction, input, row.cells().get(input));
      if (!(value instanceof Value.Missing) && Double.isNaN(prediction.number(input, value))) {
        return Optional.of(
            "the input '%s' counts as missing in this line; if that is right, %s"
                .formatted(model.inputs().get(input).key(), causes()));
      }
    }
    return Optional.empty();
  }

  private String causes() {
    return "write the model and its scores again, without rounding. If the training had a number"
        + " for missing values or names of categories that the file lacks, add with { missing: ..."
        + " } or with { categories: ... }";
  }

  private void error(String problem, String hint) {
    diagnostics.error(
        DiagnosticCode.MODEL_SCORES, model.span(), "model '" + model.name() + "' " + problem, hint);
  }
}
