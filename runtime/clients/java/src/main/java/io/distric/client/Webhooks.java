package io.distric.client;

import io.distric.client.model.Webhook;
import java.util.List;
import java.util.Map;

/** Manages webhooks, which send events to URLs. */
public final class Webhooks {

  private final Transport transport;

  Webhooks(Transport transport) {
    this.transport = transport;
  }

  /** Lists the webhooks, without their secrets. */
  public List<Webhook> list() {
    return transport.list(Request.state("/webhooks"), "webhooks", Webhook::new);
  }

  /**
   * Creates a webhook. Only this answer has its secret.
   *
   * @param types of events, such as {@code task.failed} or {@code node.*}
   * @param from {@link Subscription#NOW}, {@link Subscription#START}, or the cursor of an event
   */
  public Webhook create(String url, List<String> types, String from) {
    Map<String, ?> body = Map.of("url", url, "types", types, "from", from);
    return transport.call(Request.post("/webhooks").json(body), Webhook::new);
  }

  /**
   * Skips the event or gap at which a webhook waits. Its receiver gets a {@code stream.gap}.
   *
   * @return the webhook before the skip
   */
  public Webhook skip(String id) {
    return transport.call(Request.post("/webhooks/{}/skip", id), Webhook::new);
  }

  /** Ends a webhook. */
  public Webhook delete(String id) {
    return transport.call(Request.delete("/webhooks/{}", id), Webhook::new);
  }
}
