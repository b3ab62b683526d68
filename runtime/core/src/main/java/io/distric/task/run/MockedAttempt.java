package io.distric.task.run;

import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.config.SecretsConfig;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.expand.TaskSettings;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.secret.Secrets;
import io.distric.task.PlainJson;
import io.distric.task.api.SecretStore;
import io.distric.task.http.AttemptSecrets;
import io.distric.task.http.ConnectionCalls;
import io.distric.task.http.ConnectionSettings;
import io.distric.task.http.HttpBody;
import io.distric.task.http.HttpCall;
import io.distric.task.http.HttpStatuses;
import io.distric.task.http.HttpTask;
import io.distric.task.http.UnresolvedException;
import io.distric.task.mail.MailTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An attempt in a test of an author, with its secrets and its connection resolved. */
public sealed interface MockedAttempt {

  /** The attempt fails before its task starts. */
  record Unresolved(String code, String message) implements MockedAttempt {}

  /** The attempt has no connection. */
  record Plain() implements MockedAttempt {}

  /**
   * The attempt sends a request through a connection.
   *
   * @param path the part after the URL of the connection, without the query
   * @param input the input of the HTTP task, with {@code url} and all headers
   */
  record Request(String method, String path, Map<String, Object> input) implements MockedAttempt {

    /** Returns the input as JSON. */
    public byte[] json() {
      return PlainJson.write(input);
    }

    /**
     * Returns the report that the HTTP task gives for a response.
     *
     * @param response the result of the task as JSON; its status is 200 by default
     * @throws IOException if it is not an object, or its status is not a number
     */
    public Command answered(Assignment assignment, byte[] response, TaskRunner runner)
        throws IOException {
      if (!(PlainJson.readValue(response) instanceof Map)) {
        throw new IOException("the response is not an object");
      }
      Map<String, Object> result = new LinkedHashMap<>(PlainJson.readObject(response));
      if (!(result.computeIfAbsent("status", _ -> 200) instanceof Number number)) {
        throw new IOException("the status is not a number");
      }
      int status = number.intValue();
      String code = errorCode(status, method, input);
      if (code == null) {
        return new Command.CompleteTask(
            assignment.task(), assignment.attempt(), PlainJson.write(result));
      }
      result.keySet().retainAll(Set.of("status", "body"));
      byte[] details = PlainJson.write(result);
      Command.FailTask failed =
          runner
              .failure(
                  assignment,
                  code,
                  "the test's mock answered %s %s with %d".formatted(method, path, status))
              .withDetails(
                  details.length > Command.FailTask.DETAILS_MAX
                      ? HttpBody.details(status)
                      : new String(details, StandardCharsets.UTF_8))
              .withDelivery(Delivery.ANSWERED);
      return HttpCall.mayHaveActed(method, status) ? TaskRunner.afterEffect(failed) : failed;
    }
  }

  /**
   * Resolves an attempt as a worker does, without a request.
   *
   * @param connection the task's connection with its settings; null if it has none
   */
  static MockedAttempt of(
      Assignment assignment, TaskReferences.@Nullable Connection connection, SecretStore mocks) {
    AttemptSecrets used = secrets(mocks);
    try {
      Map<String, Object> input =
          used.fill(assignment.input(), assignment.references().secrets(), ResolvingRunner.URLS);
      return connection == null
          ? new Plain()
          : request(assignment.type(), input, ConnectionSettings.of(connection, used), used);
    } catch (UnresolvedException e) {
      return new Unresolved(e.error().code(), String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Unresolved(TaskError.TIMEOUT.code(), "the test was interrupted");
    }
  }

  /**
   * Returns the code with which an HTTP task fails on a node if it gets the status of a result.
   * Empty for other tasks, and for a result without a status.
   */
  static Optional<String> errorOnNode(Assignment assignment, byte[] result) {
    String type = assignment.type();
    if (!isHttp(type)) {
      return Optional.empty();
    }
    try {
      if (!(PlainJson.readValue(result) instanceof Map<?, ?> fields)
          || !(fields.get("status") instanceof Number status)) {
        return Optional.empty();
      }
      Map<String, Object> input = PlainJson.readObject(assignment.input());
      return Optional.ofNullable(errorCode(status.intValue(), method(type, input), input));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the failure for a result for which {@link #errorOnNode} has a code. */
  static Command failureOnNode(Assignment task, byte[] result, TaskRunner runner) {
    try {
      Map<String, Object> input = PlainJson.readObject(task.input());
      return new Request(method(task.type(), input), "of '" + task.step() + "'", input)
          .answered(task, result, runner);
    } catch (IOException e) {
      throw new UncheckedIOException("internal error: the result of a mock has no status", e);
    }
  }

  /** Returns why an HTTP task or a mail would be refused on a node. Empty for other tasks. */
  default Optional<String> refusalOnNode(Assignment task) {
    if (task.type().equals(TaskDescriptions.SMTP_SEND)) {
      return refusalOfMail(task);
    }
    if (!isHttp(task.type())) {
      return Optional.empty();
    }
    try {
      Map<String, Object> input =
          new LinkedHashMap<>(
              this instanceof Request request
                  ? request.input
                  : secrets(_ -> Optional.of(SecretCalls.HIDDEN))
                      .fill(task.input(), task.references().secrets(), ResolvingRunner.URLS));
      // Only a node knows the real secrets in addresses, signatures and bytes.
      input.remove(TaskSettings.KEY);
      input.remove("bytes", SecretCalls.HIDDEN);
      if (!task.references().isEmpty()) {
        input.replace("url", "https://host.invalid");
      }
      return HttpTask.refusal(task.type(), input, task.idempotencyKey());
    } catch (UnresolvedException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static Optional<String> refusalOfMail(Assignment task) {
    try {
      Map<String, Object> known = new LinkedHashMap<>(PlainJson.readObject(task.input()));
      task.references().secrets().forEach(it -> known.remove(it.pointer().split("/", -1)[1]));
      return MailTask.refusal(known);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static boolean isHttp(String type) {
    return TaskConnection.isSupportedBy(type) || type.equals("notify.webhook");
  }

  private static AttemptSecrets secrets(SecretStore mocks) {
    return new AttemptSecrets(new Secrets(new SecretsConfig("", ""), Map.of(), List.of(mocks)), "");
  }

  private static Request request(
      String type, Map<String, Object> input, ConnectionSettings connection, AttemptSecrets used)
      throws UnresolvedException {
    Map<String, Object> request =
        connection.request(
            input,
            connection.auth("type").equals("oauth2")
                ? Map.of("Authorization", "Bearer ***")
                : ConnectionCalls.credentials(connection, used));
    String root = connection.text("url").strip().replaceFirst("/*([?#].*)?$", "");
    String path =
        String.valueOf(request.get("url")).substring(root.length()).replaceFirst("(?s)[?].*", "");
    return new Request(method(type, input), path.isEmpty() ? "/" : path, request);
  }

  private static String method(String type, Map<String, Object> input) {
    if (type.equals("http.request")) {
      return String.valueOf(input.get("method")).toUpperCase(Locale.ROOT);
    }
    return type.startsWith("http.")
        ? type.substring("http.".length()).toUpperCase(Locale.ROOT)
        : "POST";
  }

  private static @Nullable String errorCode(int status, String method, Map<String, Object> input) {
    HttpStatuses ok;
    try {
      ok = HttpStatuses.of(input.get("ok"));
    } catch (IllegalArgumentException e) {
      return TaskError.BAD_INPUT.code();
    }
    if (ok.contains(status)) {
      return null;
    }
    if (status >= 400) {
      return status < 600 ? "http_" + status : "http_5xx";
    }
    if (status >= 300 && !HttpCall.READING.contains(method)) {
      return "http_3xx";
    }
    return ok.listed().isEmpty() ? null : "unexpected_status";
  }
}
