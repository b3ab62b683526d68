package io.distric.worker;

import io.distric.client.json.JsonMap;
import io.distric.grpc.v1.Parameter.Shape;
import io.distric.grpc.v1.ResultField;
import io.distric.grpc.v1.Signature;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;

/** A task type that a worker offers. If it blocks, each attempt gets a thread. */
record Offer<I>(InputType<I> input, TaskOptions options, TaskFunction<I> function, boolean blocks) {

  Signature signature() {
    Signature.Builder signature = input.signature(options.summary()).toBuilder();
    Class<? extends Record> result = options.result();
    if (result != null) {
      for (RecordComponent field : result.getRecordComponents()) {
        signature.addResults(
            ResultField.newBuilder()
                .setName(field.getName())
                .setShape(InputType.shape(field.getGenericType()).orElse(Shape.SHAPE_ANY)));
      }
    }
    return signature.build();
  }

  @Nullable Object run(JsonMap parameters, Context context) throws Exception {
    return function.run(input.read(parameters), context);
  }
}
