package io.distric.verticle.route;

import io.distric.api.ProblemCode;
import io.distric.verticle.http.VisibleFields;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Operations.Operation;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How an operation treats a client that may not read data. The OpenAPI document says this for each
 * operation in {@code x-data}. Immutable.
 */
public final class DataAccess {

  /** The values of {@code x-data}, in lower case. */
  private enum Kind {
    /** No answer or error has data, or depends on it. */
    NONE,
    /** The answer keeps only its {@link VisibleFields}, and errors and warnings have no data. */
    FILTERED,
    /** Each event of the stream keeps only its {@link VisibleFields}. */
    EVENTS,
    /** The operation exists to show or search data, or it could be used to obtain data. */
    REFUSED
  }

  /** The query parameters that select by no hidden value. All others could reveal it by a hit. */
  private static final Set<String> PARAMETERS =
      Set.of(
          """
          approvals business_key client created_before created_from cursor dry_run error_code \
          accept_effects end_reason ended_before ended_from failed_step \
          failed_before failed_from format from input_of kind label limit message message_id \
          needs_attention now oldest_first parent paused planned_at position reason retry rule run \
          search signal status step stranded_effects ticket timeout to topic type wait waiting_for with_state \
          workflow workflow_id workflow_instance_id\
          """
              .split(" ", -1));

  private final Kind kind;
  private final @Nullable VisibleFields answer;

  private DataAccess(Kind kind, @Nullable VisibleFields answer) {
    this.kind = kind;
    this.answer = answer;
  }

  /**
   * Reads the declaration of an operation.
   *
   * @throws IllegalStateException if it is missing, or if a filtered answer lists no fields
   */
  static DataAccess of(JsonObject operation, JsonObject openApi) {
    String id = operation.getString("operationId");
    return switch (operation.getString("x-data", "")) {
      case "none" -> new DataAccess(Kind.NONE, null);
      case "filtered" -> new DataAccess(Kind.FILTERED, answer(id, operation, openApi));
      case "events" -> new DataAccess(Kind.EVENTS, null);
      case "refused" -> new DataAccess(Kind.REFUSED, null);
      default ->
          throw new IllegalStateException(
              "the operation " + id + " needs x-data: none, filtered, events or refused");
    };
  }

  private static VisibleFields answer(String id, JsonObject operation, JsonObject openApi) {
    JsonObject responses = operation.getJsonObject("responses");
    JsonObject schema =
        responses
            .getJsonObject("200", responses.getJsonObject("202"))
            .getJsonObject("content")
            .getJsonObject("application/json")
            .getJsonObject("schema");
    if (VisibleFields.of(schema, openApi) instanceof VisibleFields.Listed listed) {
      return listed;
    }
    throw new IllegalStateException("the answer of the operation " + id + " has no x-visible");
  }

  /** Returns the refusal of something that needs data, such as "the filter 'error_text'". */
  public static RefusedException refusal(String subject) {
    return new RefusedException(
        ProblemCode.DATA_HIDDEN.problem(
            subject
                + " needs the right to read data, which your key, certificate or login lacks; ask"
                + " somebody who has this right"));
  }

  /** Returns whether a client that may not read data can use the operation. */
  boolean isOpen() {
    return kind != Kind.REFUSED;
  }

  /** Refuses the request of such a client, or arranges that its answer is filtered. */
  void applyTo(Call call, Operation operation) {
    if (!isOpen()) {
      throw refusal("the operation " + operation.id());
    }
    if (kind == Kind.NONE) {
      return;
    }
    for (String name : operation.parameters()) {
      if (!PARAMETERS.contains(name) && call.request().getParam(name) != null) {
        throw refusal("the parameter '" + name + "'");
      }
    }
    if (answer != null) {
      call.filter(answer);
    }
  }
}
