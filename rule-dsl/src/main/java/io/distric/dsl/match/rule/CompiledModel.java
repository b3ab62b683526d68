package io.distric.dsl.match.rule;

import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.expand.Prediction;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.value.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Computes a trained model once for all rules that read it with the same inputs. Any thread. */
public final class CompiledModel {

  private final Prediction prediction;

  @SuppressWarnings("ThreadLocalUsage") // each model has its own last result
  private final ThreadLocal<Last> last = ThreadLocal.withInitial(Last::new);

  private static final class Last {
    Value @Nullable [] inputs;
    Value result = Value.Missing.MISSING;
  }

  /** Takes a checked model. */
  public CompiledModel(TrainedModel model) {
    prediction = new Prediction(model);
  }

  /** Returns the values that an input can have. */
  public Need need(int input) {
    return new Need.Input(prediction, input);
  }

  /** Does the same as {@link #predict(Value[])}, and notes an input of a wrong type. */
  public Value predict(Value[] inputs, MessageSlots message) {
    for (int i = 0; i < inputs.length; i++) {
      if (!prediction.accepts(i, inputs[i])) {
        message.doubt();
      }
    }
    return predict(inputs);
  }

  /** Returns the result for the values of the inputs, in the order of the declaration. */
  public Value predict(Value[] inputs) {
    Last own = last.get();
    if (!Arrays.equals(inputs, own.inputs)) {
      own.result = prediction.of(inputs);
      own.inputs = inputs;
    }
    return own.result;
  }
}
