package io.distric.verticle.authoring;

import io.distric.client.json.Json;
import io.distric.client.model.StoredMessage;
import io.distric.client.model.StoredPage;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.ValueBytes;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Confined to one thread. Takes the merged pages of a period, and passes on each message once, in
 * the order of evaluation.
 */
public final class StoredPeriod {

  private static final long WAITING_BYTES_MAX = 64L << 20;

  private final CountingOrder<StoredMessage> order;
  private final Set<String> notes = new LinkedHashSet<>();
  private boolean hasGap;
  private long completeSince;

  public StoredPeriod(Consumer<StoredMessage> taker) {
    long room = Math.min(WAITING_BYTES_MAX, Runtime.getRuntime().maxMemory() / 16);
    this.order = new CountingOrder<>(room, taker);
  }

  /** Takes the notes of a page. */
  public void note(StoredPage page) {
    notes.addAll(page.notes());
    hasGap |= page.hasGap();
    completeSince = page.completeSince().map(Instant::toEpochMilli).orElse(0L);
  }

  /** Takes the next message of a page. */
  public void add(StoredMessage it) {
    String text = it.message().toString();
    if (it.isFromJournal()) {
      order.addUnique(it, text.length());
    } else if (it.sequence() > 0) {
      order.addCounted(it, it.sequence(), text.length());
    } else {
      order.addUncounted(it, it.client() + "\n" + it.id() + "\n" + text.hashCode(), text.length());
    }
  }

  /** Passes on the last messages. */
  public void finish() {
    order.finish().ifPresent(notes::add);
  }

  /** Returns sentences that say which messages are missing. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /** Whether messages of the period were deleted, or are missing on the node. */
  public boolean hasGap() {
    return hasGap;
  }

  /** Returns the time from which the node has all messages; 0 if it has deleted none. */
  public long completeSince() {
    return completeSince;
  }

  /**
   * Converts a line of an export for a replay.
   *
   * @param version the catalog version of the old rules; -1 if they are not from the node
   */
  public static Replay.Input input(String line, long version) {
    return input(new StoredMessage(Json.parseObject(line)), version, false);
  }

  /** Does the same for a message of a page, which can have all values of its windows. */
  public static Replay.Input input(StoredMessage stored, long version, boolean withValues) {
    return new Replay.Input(
        stored.id(),
        stored.message().toString().getBytes(StandardCharsets.UTF_8),
        stored.type().orElse(null),
        new Sender(stored.client(), stored.roles()),
        stored.receivedAt().toEpochMilli(),
        stored.time().toEpochMilli(),
        stored.lost(),
        stored
            .json()
            .findText("window_values")
            .map(it -> (Value.Fields) ValueBytes.read(Base64.getDecoder().decode(it)))
            .orElse(Facts.NONE.windows()),
        withValues && !stored.isFromJournal() ? stored.catalogVersion() : -1,
        stored.catalogVersion() == version ? stored.matched() : null);
  }
}
