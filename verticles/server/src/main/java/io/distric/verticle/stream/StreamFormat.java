package io.distric.verticle.stream;

import io.distric.api.CloudEventJson;
import io.distric.api.LiveEvent;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.verticle.refusal.RefusedException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The format of the events that a subscription gets. */
enum StreamFormat {
  /** Frames with the id of the subscription. */
  FRAMES,
  /**
   * CloudEvents 1.0 in JSON. The id of a stored event is its cursor, so that a client can continue
   * after it.
   */
  CLOUD_EVENTS;

  private static final String NAME = "cloudevents";

  /**
   * Reads the format that a client has chosen.
   *
   * @param name null: frames
   * @throws RefusedException if there is no such format
   */
  static StreamFormat of(@Nullable Object name) {
    if (name == null || name.equals("frames")) {
      return FRAMES;
    }
    if (name.equals(NAME)) {
      return CLOUD_EVENTS;
    }
    Problem problem =
        ProblemCode.BAD_FRAME.at("format must be frames or cloudevents, not " + name, "/format");
    throw new RefusedException(problem);
  }

  /**
   * Returns the beginning of each event, up to its cursor. {@link CloudEventJson#tail} is the rest
   * in both formats.
   */
  String eventHead(String id) {
    return switch (this) {
      case FRAMES -> StreamFrames.eventHead(id);
      case CLOUD_EVENTS -> CloudEventJson.HEAD;
    };
  }

  String subscribed(String id, String cursor) {
    return switch (this) {
      case FRAMES -> StreamFrames.subscribed(id, cursor);
      case CLOUD_EVENTS -> {
        JsonText out = event("stream.subscribed").name("data").object();
        yield out.name("cursor").text(cursor).endObject().endObject().toString();
      }
    };
  }

  String gap(String id, String from, String to) {
    return switch (this) {
      case FRAMES -> StreamFrames.gap(id, from, to);
      case CLOUD_EVENTS -> CloudEventJson.gap(UUID.randomUUID().toString(), from, to);
    };
  }

  String live(String id, LiveEvent event) {
    return switch (this) {
      case FRAMES -> StreamFrames.live(id, event);
      case CLOUD_EVENTS -> {
        JsonText out = event(event.type()).name("time").time(event.time());
        yield out.name("data").raw(event.data()).endObject().toString();
      }
    };
  }

  private static JsonText event(String type) {
    JsonText out = new JsonText(256).object().name("specversion").text("1.0");
    out.name("source").text("/distric").name("id").id(UUID.randomUUID());
    return out.name("type").text(type);
  }
}
