package io.distric.verticle.cli.demo;

import io.distric.client.Client;
import io.distric.client.EventStream;
import io.distric.client.Subscription;
import io.distric.client.model.Event;
import io.distric.client.model.Gap;
import io.distric.client.model.StreamItem;
import io.distric.verticle.cli.session.AnswerJson;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.concurrent.CompletableFuture;

/** Records and prints the events of a stream, on a thread of its own. */
final class DemoStream implements AutoCloseable {

  private final DemoRecords records;
  private final DemoScreen screen;
  private final CompletableFuture<String> broken = new CompletableFuture<>();
  private final EventStream events;

  /** Subscribes to all events. */
  DemoStream(Client client, DemoRecords records, DemoScreen screen) {
    this.records = records;
    this.screen = screen;
    events = client.events(Subscription.ALL.named("demo").from(Subscription.START));
    Thread.ofVirtual().name("demo-events").start(this::read);
  }

  /** The coordinator that has sent the last events. */
  URI node() {
    return events.node();
  }

  /** Completes with the reason if events are missing. */
  CompletableFuture<String> broken() {
    return broken;
  }

  @Override
  public void close() {
    events.close();
  }

  private void read() {
    try {
      for (StreamItem item : events) {
        switch (item) {
          case Event event -> receive(event);
          case Gap gap -> broken.complete("unexpected frame in the event stream: " + gap.json());
        }
      }
    } catch (RuntimeException e) {
      broken.complete(String.valueOf(e.getMessage()));
    }
  }

  private void receive(Event event) {
    switch (event.type()) {
      case "message.accepted" -> records.announced(event.data().text("message_id"));
      case "instance.completed", "instance.failed", "instance.compensated", "instance.cancelled" ->
          ended(event.json().text("time"), AnswerJson.of(event).getJsonObject("data"));
      default -> {
        // Progress of tasks is not shown.
      }
    }
  }

  private void ended(String time, JsonObject data) {
    String workflow = data.getString("workflow_id");
    String status = data.getString("status");
    if (!records.ended(data.getString("workflow_instance_id"), workflow, status)) {
      return; // The event is repeated.
    }
    JsonObject error = data.getJsonObject("error");
    Object outcome = error == null ? data.getValue("output") : error.getString("message");
    String timeOfDay = time.substring(11, 23);
    screen.result(
        new DemoScreen.Result(
            timeOfDay,
            data.getString("message_id"),
            data.getString("rule_id"),
            workflow,
            status,
            String.valueOf(outcome)));
  }
}
