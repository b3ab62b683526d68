package io.distric.api;

import io.distric.codec.JsonText;
import java.util.function.Consumer;

/** Writes events as CloudEvents 1.0 in JSON. */
public final class CloudEventJson {

  /** The beginning of each event, up to its id. */
  public static final String HEAD = "{\"specversion\":\"1.0\",\"source\":\"/distric\",\"id\":\"";

  private CloudEventJson() {}

  /**
   * Returns an event.
   *
   * @param id its id, which needs no escapes in JSON
   */
  public static String of(String id, Event event) {
    return HEAD + id + tail(event);
  }

  /** Returns the rest of an event after its id. Event streams write their own cursor as the id. */
  public static String tail(Event event) {
    return tail(event, out -> EventJson.data(out, event));
  }

  /** Does the same with a function that writes the object {@code data}. */
  public static String tail(Event event, Consumer<JsonText> data) {
    JsonText out = new JsonText(512);
    out.name("type").text(EventJson.type(event)).name("subject").text(EventJson.subject(event));
    out.name("time").time(event.time()).name("data");
    data.accept(out);
    return "\"," + out.endObject();
  }

  /**
   * Returns the event {@code stream.gap}: the events between two cursors are missing.
   *
   * @param id its id, which needs no escapes in JSON
   */
  public static String gap(String id, String from, String to) {
    JsonText out = new JsonText(128);
    out.name("type").text("stream.gap").name("data").object();
    out.name("from").text(from).name("to").text(to).endObject();
    return HEAD + id + "\"," + out.endObject();
  }
}
