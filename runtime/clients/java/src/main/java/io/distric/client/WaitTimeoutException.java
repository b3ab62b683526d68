package io.distric.client;

import io.distric.client.model.Instance;
import java.time.Duration;
import java.util.Optional;

/** A workflow instance has not ended in the given time. It keeps running. */
public final class WaitTimeoutException extends DistricException {

  private static final long serialVersionUID = 1L;

  WaitTimeoutException(Instance instance, Duration waited) {
    super(
        "instance %s is still %s after %d ms%s; wait again, or cancel it"
            .formatted(
                instance.id(),
                instance.status().word(),
                waited.toMillis(),
                instance.reason().map(it -> ": " + it.message()).orElse("")),
        null);
  }

  @Override
  public Optional<String> code() {
    return Optional.of("DC-7006");
  }
}
