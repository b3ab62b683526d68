package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import io.distric.dsl.trees.ModelSettings;
import io.distric.dsl.trees.TreeModel;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A model that a library has trained. Rules read its result by its name: {@code fraud.probability}.
 *
 * @param name unique among the declarations that expressions read by their name
 * @param title for people, may be empty
 * @param from the file that the library has saved, relative to the source
 * @param inputs the value of each input, in the order of the source
 * @param content the file and the settings; empty if there are no settings, until the file has been
 *     read
 */
public record TrainedModel(
    String name,
    String title,
    String from,
    List<Expr.Entry> inputs,
    Optional<ModelFile> content,
    Comments comments,
    Span span)
    implements Commented<TrainedModel> {

  /** Maximum number of inputs. */
  public static final int INPUTS_MAX = 500;

  public TrainedModel {
    inputs = List.copyOf(inputs);
  }

  @Override
  public TrainedModel withComments(Comments others) {
    return new TrainedModel(name, title, from, inputs, content, others, span);
  }

  public TrainedModel withContent(Optional<ModelFile> other) {
    return new TrainedModel(name, title, from, inputs, other, comments, span);
  }

  /** Returns the settings, including the name of the file that verifies the model. */
  public ModelSettings settings() {
    return content.map(ModelFile::settings).orElse(ModelSettings.NONE);
  }

  /** Empty if the file is missing or cannot be used. */
  public Optional<TreeModel> trees() {
    return content.flatMap(ModelFile::trees);
  }

  /** The name of the result; all possible names while the trees are unknown. */
  public List<String> results() {
    return trees()
        .map(it -> List.of(it.output()))
        .orElse(List.of(TreeModel.Output.values()))
        .stream()
        .map(it -> it.name().toLowerCase(Locale.ROOT))
        .toList();
  }

  /**
   * Returns a decision without rows that has the same inputs and results. Rules read both in the
   * same way, so the same code expands and checks these reads.
   */
  public Decision asDecision() {
    return new Decision(
        name,
        title,
        Optional.empty(),
        Optional.empty(),
        inputs.stream()
            .map(
                it ->
                    new Decision.Column(
                        it.key(), Schema.Type.Scalar.ANY, true, Optional.of(it.value())))
            .toList(),
        results().stream()
            .map(it -> new Decision.Column(it, Schema.Type.Scalar.DECIMAL, false, Optional.empty()))
            .toList(),
        Decision.Hit.FIRST,
        List.of(),
        Comments.NONE,
        span);
  }
}
