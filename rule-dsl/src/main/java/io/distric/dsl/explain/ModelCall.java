package io.distric.dsl.explain;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.expand.Prediction;
import io.distric.dsl.input.Misfit;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A trained model with the values of its inputs, in the order of its declaration. */
record ModelCall(TrainedModel model, Prediction prediction, List<Value> inputs) {

  /** Returns nothing for other calls. */
  static Optional<ModelCall> of(Expr.Call call, Evaluator evaluator) {
    return Optional.ofNullable(evaluator.names().models().get(call.function()))
        .map(
            it ->
                new ModelCall(
                    it,
                    new Prediction(it),
                    call.arguments().stream().map(evaluator::value).toList()));
  }

  Value result() {
    return prediction.of(inputs.toArray(Value[]::new));
  }

  Optional<Misfit> misfit() {
    return IntStream.range(0, inputs.size())
        .filter(input -> !prediction.accepts(input, inputs.get(input)))
        .mapToObj(
            input ->
                new Misfit(
                    input,
                    "must be %s, for input '%s' of model '%s'"
                        .formatted(
                            prediction.takesText(input) ? "a category" : "a number",
                            model.inputs().get(input).key(),
                            model.name())))
        .findFirst();
  }

  String sentence() {
    String name = model.results().getFirst();
    return "model '%s' gives %s %s (%s)"
        .formatted(
            model.name(),
            name,
            ReasonText.text(Paths.field(result(), name)),
            IntStream.range(0, inputs.size())
                .mapToObj(this::input)
                .collect(Collectors.joining(", ")));
  }

  private String input(int input) {
    String name = model.inputs().get(input).key();
    Value given = inputs.get(input);
    if (Comparison.isAbsent(given)) {
      return name + " is missing";
    }
    if (prediction.standsForMissing(input, given)) {
      return name + " is " + ReasonText.text(given) + ", which stands for a missing value";
    }
    if (!Double.isNaN(prediction.number(input, given))) {
      return name + " is " + ReasonText.text(given);
    }
    return "%s counts as missing, because %s is not %s"
        .formatted(
            name,
            ReasonText.text(given),
            prediction.takesText(input) ? "one of its categories" : "a number");
  }
}
