package io.distric.worker;

import io.distric.client.json.JsonMap;
import io.distric.grpc.v1.Signature;
import org.jspecify.annotations.Nullable;

/** A task type that a worker offers. */
record Offer<I>(InputType<I> input, TaskOptions options, TaskFunction<I> function) {

  Signature signature() {
    return input.signature(options.summary());
  }

  @Nullable Object run(JsonMap parameters, Context context) throws Exception {
    return function.run(input.read(parameters), context);
  }
}
