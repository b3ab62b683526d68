package io.distric.webhook;

import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a webhook, and whether its requests fail.
 *
 * @param cursor position after the last event that was delivered or not selected
 * @param deliveredAt time of the last successful request in milliseconds since the epoch; 0: none
 * @param failures number of failed requests since then
 * @param failingSince time of the first of them, or of the suspension; 0: none
 * @param error reason of the last of them, or of the suspension; empty: none
 * @param gone whether the receiver has answered 410, so that it gets no more events
 * @param obstacle the place at which the webhook waits; null: none
 * @param gapEnd cursor after the events that the journal lacks; empty unless it is suspended
 */
public record WebhookStatus(
    String cursor,
    long deliveredAt,
    int failures,
    long failingSince,
    String error,
    boolean gone,
    @Nullable Obstacle obstacle,
    String gapEnd) {

  private static final String KEY = "webhook-status/";
  private static final int FORMAT = 1;

  /** Returns the key under which the cluster stores the status of a webhook. */
  public static String key(String id) {
    return KEY + id;
  }

  /** Returns the keys of the statuses and skips whose webhooks were deleted. */
  static List<String> unused(SortedMap<String, byte[]> values) {
    return Stream.of(KEY, Obstacle.SKIP_KEY)
        .flatMap(prefix -> values.subMap(prefix, prefix + Character.MAX_VALUE).keySet().stream())
        .filter(key -> !values.containsKey(Webhook.key(key.substring(key.indexOf('/') + 1))))
        .toList();
  }

  /** Returns the stored status of a webhook. */
  public static WebhookStatus of(Webhook webhook, SortedMap<String, byte[]> values) {
    byte[] value = values.get(key(webhook.id()));
    if (value == null) {
      return active(webhook.from(), 0);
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
        in.flag(),
        in.remaining() > 0 ? Obstacle.read(in) : null,
        in.remaining() > 0 ? in.text() : "");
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
    // Releases that do not know these fields ignore them.
    if (obstacle != null) {
      obstacle.write(out);
      out.text(gapEnd);
    }
    return out.toByteArray();
  }

  /**
   * Returns {@code active}, {@code failing}, {@code suspended} at a gap, or {@code stopped} after
   * the answer 410.
   */
  public String word() {
    if (gone) {
      return "stopped";
    }
    if (isSuspended()) {
      return "suspended";
    }
    return failures > 0 ? "failing" : "active";
  }

  /** Returns whether the journal lacks the next events. */
  public boolean isSuspended() {
    return !gapEnd.isEmpty();
  }

  /** Returns the number of log entries in the gap; 0 unless the webhook is suspended. */
  long gapEntries() {
    return obstacle == null || !isSuspended()
        ? 0
        : position(gapEnd, obstacle).index() - obstacle.at().index();
  }

  static WebhookStatus active(String cursor, long deliveredAt) {
    return new WebhookStatus(cursor, deliveredAt, 0, 0, "", false, null, "");
  }

  /** Moves on without a request. An obstacle ends if its event was erased, for example. */
  WebhookStatus movedTo(String next) {
    return obstacle == null || position(next, obstacle).equals(obstacle.at())
        ? withCursor(next)
        : active(next, deliveredAt);
  }

  private static Position position(String cursor, Obstacle obstacle) {
    return Cursor.parse(cursor).flatMap(it -> it.position(obstacle.at().partition())).orElseThrow();
  }

  /** Returns a copy in which a restart continues at another cursor. */
  WebhookStatus withCursor(String next) {
    return new WebhookStatus(
        next, deliveredAt, failures, failingSince, error, gone, obstacle, gapEnd);
  }

  WebhookStatus failed(long now, Obstacle at, String reason, boolean isGone) {
    return new WebhookStatus(cursor, deliveredAt, failures + 1, since(now), reason, isGone, at, "");
  }

  WebhookStatus suspended(long now, WebhookEvents.Span gap, String reason) {
    Obstacle at = new Obstacle(Obstacle.Kind.GAP, gap.at());
    return new WebhookStatus(
        gap.from(), deliveredAt, failures, since(now), reason, false, at, gap.to());
  }

  private long since(long now) {
    return failingSince == 0 ? now : failingSince;
  }

  boolean differsOnlyInPosition(WebhookStatus other) {
    return withCursor(other.cursor).equals(other);
  }
}
