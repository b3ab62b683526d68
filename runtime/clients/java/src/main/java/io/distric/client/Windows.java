package io.distric.client;

import io.distric.client.model.FillResult;
import io.distric.client.model.StoredMessage;
import io.distric.client.model.WindowStatus;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Fills time windows, and resets their keys. {@link Messages#window} reads their values. */
public final class Windows {

  /** A node accepts 2 MiB, so a message of 1 MiB still fits behind the others. */
  private static final int PART_CHARS = 200_000;

  private static final List<String> STORED_FIELDS =
      List.of("message", "time", "received_at", "type", "client", "roles", "lost");

  private final Transport transport;

  Windows(Transport transport) {
    this.transport = transport;
  }

  /** Lists the windows of the catalog, and since when each one has all messages. */
  public List<WindowStatus> list() {
    return transport.list(Request.get("/windows"), "windows", WindowStatus::new);
  }

  /**
   * Forgets the messages of one key.
   *
   * @param key the value of each field of the key
   * @return the number of messages that the key had just before
   */
  public long reset(String window, List<String> key) {
    return transport.call(
        Request.post("/windows/{}/reset", window).json(Map.of("key", key)),
        answer -> answer.number("forgotten"));
  }

  /** Begins to fill a window with messages from the time before it began to count. */
  public Fill fill(String window) {
    return new Fill(window);
  }

  /**
   * Sends messages in parts. Rules see them only after {@link #finish}. Add the messages in the
   * order of their times. Used by one thread.
   */
  public final class Fill {

    private final String window;
    private final String id = UUID.randomUUID().toString();
    private final StringBuilder part = new StringBuilder();
    private int parts;
    private String senderJson = "";

    private Fill(String window) {
      this.window = window;
    }

    /**
     * Sets the sender of the messages that {@link #add} and {@link #addJson} add from now on. A
     * window that asks about the sender needs it.
     *
     * @param client its name: {@code /hooks/NAME} for an endpoint, {@code /workflows} for the task
     *     {@code message.send}
     * @param roles its roles; an endpoint has those of its declaration
     */
    public void setSender(String client, List<String> roles) {
      senderJson =
          ",\"client\":" + Request.jsonText(client) + ",\"roles\":" + Request.jsonText(roles);
    }

    /** Adds a map, a record or another value that is written as a JSON object. */
    public void add(Object message, Instant time) {
      addJson(Request.jsonText(message), time, null);
    }

    /**
     * Adds a message that is a JSON object as text.
     *
     * @param type the name of its schema; null: the one whose {@code match} is true
     */
    public void addJson(String message, Instant time, @Nullable String type) {
      String typeJson = Request.jsonText(type);
      append(
          "{\"time\":\""
              + time
              + "\",\"type\":"
              + typeJson
              + senderJson
              + ",\"message\":"
              + message
              + "}");
    }

    /** Adds a message that this cluster has stored. */
    public void addStored(StoredMessage message) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>(message.json());
      fields.keySet().retainAll(STORED_FIELDS);
      append(Request.jsonText(fields));
    }

    /**
     * Sends the added messages, and returns what became of all so far. To keep the earlier fill, do
     * not call {@link #finish}.
     */
    public FillResult flush() {
      return send();
    }

    /**
     * Replaces the earlier fill of the window, all at once.
     *
     * @param since the time from which the fill has all messages
     */
    public FillResult finish(Instant since) {
      send();
      Request request =
          Request.post("/windows/{}/fills/{}/finish", window, id)
              .query("parts", parts)
              .query("since", since.toString());
      return transport.call(request.repeatable(), FillResult::new);
    }

    private void append(String element) {
      part.append(part.length() == 0 ? "" : ",").append(element);
      if (part.length() >= PART_CHARS) {
        send();
      }
    }

    private FillResult send() {
      byte[] body = ("{\"messages\":[" + part + "]}").getBytes(StandardCharsets.UTF_8);
      Request request =
          Request.post("/windows/{}/fills/{}", window, id)
              .query("part", parts)
              .body(Request.JSON, body);
      FillResult result = transport.call(request.repeatable(), FillResult::new);
      parts++;
      part.setLength(0);
      return result;
    }
  }
}
