package io.distric.verticle.webhooks;

import io.distric.api.EventTypes;
import io.distric.codec.JsonText;
import io.distric.dsl.value.Value;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Routes;
import io.distric.webhook.Webhook;
import io.distric.webhook.WebhookStatus;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Routes for webhooks. */
final class WebhookRoutes implements Routes {

  private static final int BODY_BYTES_MAX = 8 << 10;
  private static final Set<String> BODY_KEYS = Set.of("url", "types", "from");
  private static final int INFLIGHT_MAX = 8;

  private final Webhooks webhooks;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);

  WebhookRoutes(Webhooks webhooks) {
    this.webhooks = webhooks;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listWebhooks", call -> threads.json(call, this::list));
    handlers.on("createWebhook", this::create);
    handlers.on("skipWebhookEvents", this::skip);
    handlers.on("deleteWebhook", this::delete);
  }

  private JsonText list() {
    JsonText out = new JsonText(1024).object().name("webhooks").list();
    webhooks.all().forEach(state -> write(out, state).endObject());
    return out.endList().endObject();
  }

  private void create(Call call) {
    JsonBody.read(call, BODY_BYTES_MAX, BODY_KEYS, threads, body -> create(call, body));
  }

  private JsonText create(Call call, JsonBody body) throws IOException {
    String url = body.text("url").strip();
    String from = body.fields().fields().containsKey("from") ? body.text("from") : "now";
    Changed<Webhooks.State> created =
        webhooks.create(new Webhooks.Request(url, types(body), from, call.client().who()));
    String secret = created.value().webhook().secret().text();
    return answer(call, "create", created).name("secret").text(secret).endObject();
  }

  private static EventTypes types(JsonBody body) {
    if (!(body.fields().fields().get("types") instanceof Value.Items(var words))
        || words.isEmpty()) {
      throw RefusedException.badParameter(
          "the body needs \"types\", a list such as [\"task.failed\", \"node.*\"]", "types");
    }
    String text =
        words.stream()
            .map(word -> word instanceof Value.Text(String type) ? type : "")
            .collect(Collectors.joining(","));
    try {
      return EventTypes.parse(text);
    } catch (IllegalArgumentException unknown) {
      throw RefusedException.badParameter(String.valueOf(unknown.getMessage()), "types");
    }
  }

  private void skip(Call call) {
    String id = call.pathParam("id");
    threads.json(
        call,
        () -> {
          Changed<Webhooks.State> skipped = webhooks.skip(id);
          String action = "skip at the cursor %s of".formatted(skipped.value().cursor());
          return answer(call, action, skipped).endObject();
        });
  }

  private void delete(Call call) {
    String id = call.pathParam("id");
    threads.json(call, () -> answer(call, "delete", webhooks.delete(id)).endObject());
  }

  /** Describes a change for the audit log, and returns its answer without the end of the object. */
  private static JsonText answer(Call call, String action, Changed<Webhooks.State> changed) {
    Webhook webhook = changed.value().webhook();
    String record =
        "done: %s webhook %s to %s for %s"
            .formatted(action, webhook.id(), webhook.shownUrl(), webhook.types());
    AuditedActions.describe(call, List.of(record));
    return write(new JsonText(512), changed.value()).name("position").text(changed.position());
  }

  /** Writes a webhook without the end of its object. */
  private static JsonText write(JsonText out, Webhooks.State state) {
    Webhook webhook = state.webhook();
    WebhookStatus status = state.status();
    out.object().name("webhook_id").text(webhook.id());
    out.name("url").text(webhook.shownUrl());
    out.name("types").texts(webhook.types().words());
    out.name("created_at").time(webhook.createdAt());
    out.name("created_by").text(webhook.createdBy());
    out.name("status").text(status.word());
    out.name("delivered_at").timeOrNothing(status.deliveredAt());
    out.name("failures").number(status.failures());
    out.name("failing_since").timeOrNothing(status.failingSince());
    out.name("error").text(status.error().isEmpty() ? null : status.error());
    if (status.isSuspended()) {
      out.name("gap").object().name("from").text(state.cursor());
      out.name("to").text(state.gapEnd()).endObject();
    }
    return out.name("cursor").text(state.cursor());
  }
}
