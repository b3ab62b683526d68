package io.distric.verticle.stream;

import io.distric.access.NamePatterns;
import io.distric.api.Cursor;
import io.distric.api.EventTypes;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.dsl.source.Suggestion;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.PathIds;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A JSON frame that a client sends over the WebSocket of an event stream. */
sealed interface StreamRequest {

  /** Maximum length of subscription ids, which are part of each frame. */
  int ID_MAX = 128;

  /** Keys of a subscription. */
  Set<String> KEYS = Set.of("op", "id", "filter", "from", "format");

  /** Keys of a filter. */
  Set<String> FILTERS =
      Set.of(
          "message_id",
          "client",
          "workflow_id",
          "workflow_instance_id",
          "children",
          "topic",
          "type");

  /** First event of a subscription. */
  sealed interface From {

    /** The end or the beginning of the stored events. */
    enum Edge implements From {
      /** Only new events. */
      NOW,
      /** All stored events. */
      START
    }

    /**
     * The events after a cursor.
     *
     * @param cursor cursor of the last received event
     */
    record After(Cursor cursor) implements From {}
  }

  /**
   * Starts a subscription.
   *
   * @param id id of the subscription
   * @param filter selects events
   * @param from first event
   * @param format format of the events
   */
  record Subscribe(String id, StreamFilter filter, From from, StreamFormat format)
      implements StreamRequest {

    /**
     * Returns the subscription for a client that may follow only some events.
     *
     * @throws RefusedException if the subscription selects others
     */
    Subscribe within(StreamFilter scope) {
      return new Subscribe(id, filter.within(scope), from, format);
    }
  }

  /**
   * Ends a subscription.
   *
   * @param id id of the subscription
   */
  record Unsubscribe(String id) implements StreamRequest {}

  /**
   * The frame is invalid.
   *
   * @param id id of the subscription, if the frame has one
   * @param problem the error
   */
  record Broken(@Nullable String id, Problem problem) implements StreamRequest {}

  /** Reads a frame. */
  static StreamRequest parse(String frame) {
    JsonObject json;
    try {
      json = new JsonObject(frame);
    } catch (DecodeException | ClassCastException e) {
      return new Broken(null, ProblemCode.BAD_FRAME.problem("the frame must be a JSON object"));
    }
    if (!(json.getValue("id") instanceof String id) || id.isEmpty() || id.length() > ID_MAX) {
      return new Broken(
          null,
          ProblemCode.BAD_FRAME.at("id must be a string of 1 to " + ID_MAX + " characters", "/id"));
    }
    Object op = json.getValue("op");
    if ("unsubscribe".equals(op)) {
      return new Unsubscribe(id);
    }
    if (!"subscribe".equals(op)) {
      return new Broken(
          id, ProblemCode.BAD_FRAME.at("op must be subscribe or unsubscribe, not " + op, "/op"));
    }
    try {
      requireNoneMisspelt(json);
      return subscribe(id, json.getValue("filter"), json.getValue("from"), json.getValue("format"));
    } catch (RefusedException e) {
      return new Broken(id, e.problem());
    }
  }

  /**
   * Reads a subscription.
   *
   * @param filter JSON object that selects events; null: all
   * @param from first event; null: only new ones
   * @param format format of the events; null: frames
   * @throws RefusedException if one of them is invalid
   */
  static Subscribe subscribe(
      String id, @Nullable Object filter, @Nullable Object from, @Nullable Object format) {
    return new Subscribe(id, filter(filter), from(from), StreamFormat.of(format));
  }

  /**
   * Reads a filter.
   *
   * @throws RefusedException if it is invalid
   */
  static StreamFilter filter(@Nullable Object value) {
    if (value == null) {
      return StreamFilter.ALL;
    }
    if (!(value instanceof JsonObject filter)) {
      throw new RefusedException(
          ProblemCode.BAD_FRAME.at(
              "filter must be a JSON object such as {\"workflow_id\": \"review\"}", "/filter"));
    }
    for (String key : filter.fieldNames()) {
      if (!FILTERS.contains(key)) {
        throw unknown("a filter", key, Suggestion.hint(key, FILTERS), "/filter/");
      }
      if (!key.equals("children") && !(filter.getValue(key) instanceof String)) {
        throw new RefusedException(
            ProblemCode.BAD_FRAME.at(
                "'" + key + "' in a filter must be a string", "/filter/" + key));
      }
    }
    String instance = filter.getString("workflow_instance_id");
    return new StreamFilter(
        filter.getString("message_id"),
        filter.getString("client"),
        filter.getString("workflow_id"),
        instance == null ? null : PathIds.parse(instance),
        children(filter),
        filter.getString("topic"),
        types(filter.getString("type")),
        NamePatterns.ALL,
        false);
  }

  /** Queries and tickets have the value as a text. */
  private static @Nullable Boolean children(JsonObject filter) {
    if (!filter.containsKey("children")) {
      return null;
    }
    String value = String.valueOf(filter.getValue("children"));
    if (!value.equals("true") && !value.equals("false")) {
      throw new RefusedException(
          ProblemCode.BAD_FRAME.at(
              "'children' must be true or false, not '" + value + "'", "/filter/children"));
    }
    if (value.equals("true") && !filter.containsKey("workflow_instance_id")) {
      throw new RefusedException(
          ProblemCode.BAD_FRAME.at(
              "'children' needs the 'workflow_instance_id' of their parent", "/filter/children"));
    }
    return value.equals("true");
  }

  private static @Nullable EventTypes types(@Nullable String text) {
    try {
      return text == null ? null : EventTypes.parse(text);
    } catch (IllegalArgumentException unknown) {
      throw new RefusedException(
          ProblemCode.BAD_FRAME.at(String.valueOf(unknown.getMessage()), "/filter/type"));
    }
  }

  /** Refuses misspelt keys. Other unknown keys are allowed. */
  private static void requireNoneMisspelt(JsonObject frame) {
    for (String key : frame.fieldNames()) {
      Optional<String> meant = Suggestion.nearest(key, KEYS);
      if (!KEYS.contains(key) && meant.isPresent()) {
        throw unknown("a subscription", key, "did you mean " + meant.get() + "?", "/");
      }
      // Frames of existing programs can have the keys 'client' and 'children' of their own.
      if (FILTERS.contains(key) && !key.equals("client") && !key.equals("children")) {
        throw unknown("a subscription", key, "put it into 'filter'", "/");
      }
    }
  }

  private static RefusedException unknown(String of, String key, String hint, String place) {
    return new RefusedException(
        ProblemCode.BAD_FRAME.at("%s has no key '%s'; %s".formatted(of, key, hint), place + key));
  }

  private static From from(@Nullable Object value) {
    if (value == null || "now".equals(value)) {
      return From.Edge.NOW;
    }
    if ("start".equals(value)) {
      return From.Edge.START;
    }
    Optional<Cursor> cursor = value instanceof String text ? Cursor.parse(text) : Optional.empty();
    return cursor
        .<From>map(From.After::new)
        .orElseThrow(
            () ->
                new RefusedException(
                    ProblemCode.BAD_CURSOR.at(
                        "from must be start, now or the cursor of an event, not '" + value + "'",
                        "/from")));
  }
}
