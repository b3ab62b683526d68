package io.distric.webhook;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;
import java.util.SortedMap;

/**
 * The progress of a webhook, and whether its requests fail.
 *
 * @param cursor position after the last event that was delivered or not selected
 * @param deliveredAt time of the last successful request in milliseconds since the epoch; 0: none
 * @param failures number of failed requests since then
 * @param failingSince time of the first of them; 0: none
 * @param error reason of the last of them; empty: none
 * @param gone whether the receiver has answered 410, so that it gets no more events
 */
public record WebhookStatus(
    String cursor, long deliveredAt, int failures, long failingSince, String error, boolean gone) {

  private static final String KEY = "webhook-status/";
  private static final int FORMAT = 1;

  /** Returns the key under which the cluster stores the status of a webhook. */
  public static String key(String id) {
    return KEY + id;
  }

  /** Returns the keys of statuses whose webhooks were deleted. */
  static List<String> unused(SortedMap<String, byte[]> values) {
    return values.subMap(KEY, KEY + Character.MAX_VALUE).keySet().stream()
        .filter(key -> !values.containsKey(Webhook.key(key.substring(KEY.length()))))
        .toList();
  }

  /** Returns the stored status of a webhook. */
  public static WebhookStatus of(Webhook webhook, SortedMap<String, byte[]> values) {
    byte[] value = values.get(key(webhook.id()));
    if (value == null) {
      return new WebhookStatus(webhook.from(), 0, 0, 0, "", false);
    }
    WireReader in = new WireReader(value);
    int format = in.u8();
    if (format != FORMAT) {
      throw in.unknown("format " + format + " of a webhook's status");
    }
    return new WebhookStatus(
        in.text(),
        in.signed(),
        in.varintIn(0, Integer.MAX_VALUE),
        in.signed(),
        in.text(),
        in.flag());
  }

  byte[] toBytes() {
    WireWriter out = new WireWriter(128);
    out.u8(FORMAT);
    out.text(cursor);
    out.signed(deliveredAt);
    out.varint(failures);
    out.signed(failingSince);
    out.text(error);
    out.flag(gone);
    return out.toByteArray();
  }

  /** Returns {@code active}, {@code failing}, or {@code stopped} after the answer 410. */
  public String word() {
    if (gone) {
      return "stopped";
    }
    return failures > 0 ? "failing" : "active";
  }

  WebhookStatus withCursor(String next) {
    return new WebhookStatus(next, deliveredAt, failures, failingSince, error, gone);
  }

  WebhookStatus delivered(long now, String next) {
    return new WebhookStatus(next, now, 0, 0, "", false);
  }

  WebhookStatus failed(long now, String reason, boolean isGone) {
    long since = failures == 0 ? now : failingSince;
    return new WebhookStatus(cursor, deliveredAt, failures + 1, since, reason, isGone);
  }

  boolean differsOnlyInPosition(WebhookStatus other) {
    return withCursor(other.cursor).equals(other);
  }
}
