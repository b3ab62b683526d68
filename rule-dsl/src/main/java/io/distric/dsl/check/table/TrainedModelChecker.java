package io.distric.dsl.check.table;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.DecisionReads;
import io.distric.dsl.expand.Prediction;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.trees.TreeModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the file of a trained model, and that the declaration gives it all its inputs. */
record TrainedModelChecker(
    TrainedModel model, DeclaredNames declared, ItemDiagnostics diagnostics) {

  private static final int NAMES_SHOWN_MAX = 20;
  private static final String SAVE =
      "save it with save_model: from XGBoost as NAME.json or NAME.ubj, from LightGBM as NAME.txt";

  void check(DecisionReads reads) {
    if (model.name().equals(RuleScope.MESSAGE)) {
      error(model.span(), "has the name of the message", "give it another name");
    }
    if (model.inputs().size() > TrainedModel.INPUTS_MAX) {
      error(
          model.span(),
          "has more than " + TrainedModel.INPUTS_MAX + " inputs",
          "train it with fewer inputs");
    } else if (!reads.canExpand(model.asDecision())) {
      error(
          model.span(),
          "has inputs that read the model itself, or have more than %s parts"
              .formatted(DecisionReads.PARTS_MAX),
          "read a field that has the name of the model as msg." + model.name());
    }
    checkFile();
    model.trees().ifPresent(this::checkNames);
    checkKinds(new ExpressionChecker(new RuleScope(declared, Optional.empty()), diagnostics), null);
  }

  /** Checks the types of the inputs for a rule that reads the model and has a schema. */
  void checkFor(Rule rule) {
    RuleScope scope = new RuleScope(declared, rule.on().flatMap(declared::schema));
    // Other mistakes in the inputs are reported for the model.
    ItemDiagnostics ignored = new ItemDiagnostics(Optional.empty(), new ArrayList<>());
    checkKinds(new ExpressionChecker(scope, ignored), rule.span());
  }

  private void checkFile() {
    String file = model.from().toLowerCase(Locale.ROOT);
    String problem = model.content().map(ModelFile::problem).orElse("");
    String hint = "";
    if (model.content().filter(ModelFile::isRead).isEmpty()) {
      boolean readable = file.endsWith(".json") || file.endsWith(".ubj") || file.endsWith(".txt");
      problem = readable ? "it was not found" : "its name does not end with .json, .ubj or .txt";
      hint =
          readable
              ? "put it into the folder of the rule file, and send both with distric apply"
              : SAVE;
    }
    if (!problem.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.MODEL_FILE,
          model.span(),
          "the file '%s' of model '%s' cannot be used: %s"
              .formatted(model.from(), model.name(), problem),
          hint);
    }
  }

  private void checkNames(TreeModel trees) {
    if (hasAllInputs(trees)) {
      // An item of the catalog was verified when it was applied.
      if (diagnostics.showsWarnings()) {
        new ModelVerifier(model, model.content().orElseThrow(), trees, diagnostics).check();
      }
      return;
    }
    List<String> lacking = new ArrayList<>(trees.inputs());
    lacking.removeAll(names());
    List<Expr.Entry> unknown =
        model.inputs().stream().filter(it -> !trees.inputs().contains(it.key())).toList();
    if (trees.inputs().isEmpty() || (lacking.isEmpty() && unknown.isEmpty())) {
      error(
          model.span(),
          "has %s inputs, but its file needs %s"
              .formatted(model.inputs().size(), trees.inputCount()),
          "list each input once, in the order of the columns with which the model was trained");
      return;
    }
    for (Expr.Entry input : unknown) {
      error(
          input.value().span(),
          "has the input '%s', which its file does not have".formatted(input.key()),
          Suggestion.hint(input.key(), lacking.isEmpty() ? trees.inputs() : lacking));
    }
    if (!lacking.isEmpty()) {
      int shown = Math.min(lacking.size(), NAMES_SHOWN_MAX);
      error(
          model.span(),
          "lacks inputs of its file: '%s'%s"
              .formatted(
                  String.join("', '", lacking.subList(0, shown)),
                  shown < lacking.size() ? " and " + (lacking.size() - shown) + " more" : ""),
          "give each an expression, or null if its value is always missing");
    }
  }

  private List<String> names() {
    return model.inputs().stream().map(Expr.Entry::key).toList();
  }

  private boolean hasAllInputs(TreeModel trees) {
    return model.inputs().size() == trees.inputCount()
        && (trees.inputs().isEmpty() || Set.copyOf(trees.inputs()).equals(Set.copyOf(names())))
        && Set.copyOf(names()).size() == trees.inputCount();
  }

  private void checkKinds(ExpressionChecker expressions, @Nullable Span reader) {
    Optional<Prediction> prediction =
        model.trees().filter(this::hasAllInputs).map(_ -> new Prediction(model));
    for (int i = 0; i < model.inputs().size(); i++) {
      Expr.Entry input = model.inputs().get(i);
      Kind kind = expressions.kind(input.value());
      boolean takesText = prediction.isEmpty() || prediction.get().takesText(i);
      if (kind == Kind.TEXT
          ? !takesText
          : !kind.isOneOf(Kind.ANY, Kind.NULL, Kind.NUMBER, Kind.BOOLEAN)) {
        error(
            reader == null ? input.value().span() : reader,
            "cannot take %s as its input '%s'".formatted(kind.words(), input.key()),
            kind == Kind.TEXT
                ? "the file has no names of categories for it; list them in with { categories: ..."
                    + " }, or look the number up in a table"
                : "compute the number with which the model was trained");
      }
    }
  }

  private void error(Span span, String problem, String hint) {
    diagnostics.error(
        DiagnosticCode.MODEL_INPUTS, span, "model '" + model.name() + "' " + problem, hint);
  }
}
