package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.model.Failure;
import io.distric.client.model.Instance;
import java.util.Optional;

/** A workflow instance has no result, because it failed or was cancelled. */
public final class InstanceFailedException extends DistricException {

  private static final long serialVersionUID = 1L;

  /** Text, because exceptions are serializable. */
  private final String instance;

  InstanceFailedException(Instance instance) {
    super(
        "instance %s has ended as %s%s"
            .formatted(
                instance.id(),
                instance.status().word(),
                instance.error().map(error -> ": " + error.message()).orElse("")),
        null);
    this.instance = instance.json().toString();
  }

  /** Returns the instance, with its status and its tasks. */
  public Instance instance() {
    return new Instance(Json.parseObject(instance));
  }

  /** Returns the error code of the instance, such as {@code timeout}. */
  @Override
  public Optional<String> code() {
    return instance().error().map(Failure::code);
  }
}
