package io.distric.task;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parameters of a built-in task.
 *
 * @param type the task type
 * @param required names of required parameters
 * @param optional names of optional parameters
 * @param open whether the task accepts parameters with other names
 */
public record TaskParameters(
    String type, List<String> required, List<String> optional, boolean open) {

  private static final List<String> REQUEST = List.of("query", "headers", "body", "bytes");

  private static final List<TaskParameters> ALL =
      List.of(
          new TaskParameters("core.noop", List.of(), List.of(), true),
          new TaskParameters("core.echo", List.of(), List.of(), true),
          new TaskParameters("core.sleep", List.of("duration"), List.of(), false),
          new TaskParameters(
              "core.fail",
              List.of(),
              List.of("code", "message", "retryable", "until_attempt"),
              false),
          new TaskParameters("http.get", List.of("url"), List.of("query", "headers"), false),
          new TaskParameters("http.post", List.of("url"), REQUEST, false),
          new TaskParameters("http.request", List.of("method", "url"), REQUEST, false),
          new TaskParameters("notify.webhook", List.of("url"), List.of("headers"), true));

  /** The built-in task types whose names are reserved. Other ones are {@link HideableTask}s. */
  public static final List<String> BUILT_IN = ALL.stream().map(TaskParameters::type).toList();

  /** Returns the parameters of a reserved task type, or empty for another type. */
  public static Optional<TaskParameters> of(String type) {
    return ALL.stream().filter(known -> known.type.equals(type)).findFirst();
  }

  public List<String> names() {
    return Stream.concat(required.stream(), optional.stream()).toList();
  }
}
