package io.distric.verticle.route;

import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import io.distric.verticle.http.BodyPieces;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The body of a request: a JSON object with known keys.
 *
 * @param fields the object
 */
public record JsonBody(Value.Fields fields) {

  /** Maximum number of instances in one request. */
  private static final int INSTANCES_MAX = 1000;

  /** Processes a body. */
  @FunctionalInterface
  public interface Action {
    /** Returns the response. May block. */
    JsonText run(JsonBody body) throws Exception;
  }

  /**
   * The part of a request that blocks, if another part follows.
   *
   * @param <T> its result
   */
  @FunctionalInterface
  public interface Step<T> {
    /** Handles the body. */
    T run(JsonBody body) throws Exception;
  }

  /**
   * Reads a body, and answers with the result of an action.
   *
   * @param bytesMax maximum length
   * @param known keys that the object can have
   * @param threads run the action
   */
  public static void read(
      Call call, int bytesMax, Set<String> known, BlockingReads threads, Action action) {
    readAny(call, bytesMax, threads, body -> action.run(body.withOnly(known)));
  }

  /** Does the same with another status than 200. */
  public static void read(
      Call call,
      int bytesMax,
      Set<String> known,
      BlockingReads threads,
      int status,
      Action action) {
    readAny(call, bytesMax, threads, status, body -> action.run(body.withOnly(known)));
  }

  /** Does the same for an object with any keys. */
  public static void readAny(Call call, int bytesMax, BlockingReads threads, Action action) {
    readAny(call, bytesMax, threads, 200, action);
  }

  private static void readAny(
      Call call, int bytesMax, BlockingReads threads, int status, Action action) {
    readAny(
        call,
        bytesMax,
        threads,
        action::run,
        (JsonText answer) -> HttpResponses.json(call.request(), status, answer));
  }

  /** Reads a body for an action whose caller sends the answer, on the event loop. */
  public static <T> void read(
      Call call,
      int bytesMax,
      Set<String> known,
      BlockingReads threads,
      Step<T> action,
      Consumer<T> then) {
    readAny(call, bytesMax, threads, body -> action.run(body.withOnly(known)), then);
  }

  private static <T> void readAny(
      Call call, int bytesMax, BlockingReads threads, Step<T> action, Consumer<T> then) {
    HttpServerRequest request = call.request();
    BodyPieces bytes = new BodyPieces(bytesMax);
    request.handler(
        (Buffer chunk) -> {
          // The rest of a longer body is dropped.
          if (bytes.size() <= bytesMax) {
            bytes.add(chunk);
          }
        });
    request.endHandler(end -> threads.run(call, () -> action.run(parse(bytes, bytesMax)), then));
  }

  private static JsonBody parse(BodyPieces bytes, int bytesMax) {
    if (bytes.size() > bytesMax) {
      throw new RefusedException(
          ProblemCode.BODY_TOO_LARGE.problem("the body has more than " + bytesMax + " bytes"));
    }
    try {
      if (!(Json.parse(bytes.join()) instanceof Value.Fields object)) {
        throw RefusedException.badParameter("the body must be a JSON object", "");
      }
      return new JsonBody(object);
    } catch (MalformedJson e) {
      throw new RefusedException(
          ProblemCode.MALFORMED_JSON.problem(
              "the body is not valid JSON: " + e.getMessage() + ", at byte " + e.position()));
    }
  }

  private JsonBody withOnly(Set<String> known) {
    for (String key : fields.fields().keySet()) {
      if (!known.contains(key)) {
        throw RefusedException.badParameter(
            "unknown key '" + key + "'; " + Suggestion.hint(key, known), key);
      }
    }
    return this;
  }

  /** Returns a text that must exist. */
  public String text(String key) {
    if (fields.fields().get(key) instanceof Value.Text(String text) && !text.isBlank()) {
      return text;
    }
    throw RefusedException.badParameter(
        "the body needs \"" + key + "\", a text that is not empty", key);
  }

  /** Returns a boolean, which is false if it is missing. */
  public boolean flag(String key) {
    if (fields.fields().getOrDefault(key, Value.Bool.of(false))
        instanceof Value.Bool(boolean set)) {
      return set;
    }
    throw RefusedException.badParameter("\"" + key + "\" must be true or false", key);
  }

  /** Returns a value as JSON, or an empty object if it is missing. */
  public byte[] json(String key) {
    Value value = fields.fields().get(key);
    return value == null ? new byte[] {'{', '}'} : Json.write(value);
  }

  /** Returns the ids in the list {@code instances}. */
  public Set<UUID> instances() {
    return ids("instances");
  }

  /** Returns the ids in a list that must exist. */
  public Set<UUID> ids(String key) {
    if (!(fields.fields().get(key) instanceof Value.Items(var ids))
        || ids.isEmpty()
        || ids.size() > INSTANCES_MAX) {
      throw RefusedException.badParameter(
          "the body needs \"" + key + "\", a list with 1 to " + INSTANCES_MAX + " ids", key);
    }
    Stream<String> texts = ids.stream().map(id -> id instanceof Value.Text(String t) ? t : "");
    return texts.map(PathIds::parse).collect(Collectors.toCollection(java.util.LinkedHashSet::new));
  }
}
