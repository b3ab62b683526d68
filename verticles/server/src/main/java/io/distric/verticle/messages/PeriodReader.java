package io.distric.verticle.messages;

import io.distric.api.Event;
import io.distric.facts.KeptMessage;
import io.distric.facts.UsedRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread; blocks. Merges the journals and the kept messages of a period, in slices
 * of limited size. A message that is in both appears as a kept message.
 */
final class PeriodReader {

  private static final int SLICE_EVENTS_MAX = 5000;
  private static final int SLICE_BYTES_MAX = 2 << 20;

  private final Period period;
  private final List<ForwardReader> journals;
  private final @Nullable KeptReader kept;
  private final Consumer<String> gaps;
  private boolean ended;

  /** The first and the last time of receipt, in milliseconds since the epoch. */
  record Period(long since, long until) {
    boolean contains(long time) {
      return time >= since && time <= until;
    }
  }

  /** A message of a journal has no reply and no values. */
  record Stored(KeptMessage message, boolean isKept) {}

  PeriodReader(
      Period period,
      List<ForwardReader> journals,
      @Nullable KeptReader kept,
      Consumer<String> gaps) {
    this.period = period;
    this.journals = journals;
    this.kept = kept;
    this.gaps = gaps;
  }

  boolean hasMore() {
    return !ended;
  }

  /** Returns the next messages, sorted by their times of receipt. The list can be empty. */
  List<Stored> next() throws IOException {
    List<Stored> slice = new ArrayList<>();
    List<Stored> accepted = new ArrayList<>();
    if (kept != null && kept.hasMore()) {
      kept.take(readJournals(kept.newest(), accepted))
          .forEach(it -> slice.add(new Stored(it, true)));
    } else {
      long end = period.until() + StoredMessages.SKEW_MILLIS;
      ended = readJournals(end, accepted) == end;
    }
    slice.addAll(accepted);
    slice.sort(Comparator.comparingLong(it -> it.message().receivedAt()));
    return slice;
  }

  /** Returns the numbers with which another reader can go on. */
  List<Long> place() {
    List<Long> place = new ArrayList<>();
    journals.forEach(it -> place.add(it.index()));
    place.addAll(kept == null ? List.of() : kept.place());
    return place;
  }

  /** Estimates the remaining work, as a number of kept messages and of entries in journals. */
  long left() {
    return journals.stream().mapToLong(ForwardReader::left).sum()
        + (kept == null ? 0 : kept.left());
  }

  /** Reads up to a time, or until the slice is full. Returns the time up to which all is read. */
  private long readJournals(long end, List<Stored> slice) throws IOException {
    long[] times = new long[journals.size()];
    for (int i = 0; i < times.length; i++) {
      times[i] = journals.get(i).time();
    }
    long events = 0;
    long bytes = 0;
    for (int i = earliest(times); i < times.length && times[i] <= end; i = earliest(times)) {
      if (events >= SLICE_EVENTS_MAX || bytes >= SLICE_BYTES_MAX) {
        return times[i] - 1;
      }
      for (Event event : journals.get(i).take()) {
        events++;
        bytes += BackwardReader.size(event);
        add(event, slice);
      }
      times[i] = journals.get(i).time();
    }
    return end;
  }

  private static int earliest(long[] times) {
    int found = 0;
    for (int i = 1; i < times.length; i++) {
      found = times[i] < times[found] ? i : found;
    }
    return found;
  }

  private void add(Event event, List<Stored> slice) {
    if (event instanceof Event.Removed it && it.expiredMessage() && period.contains(it.time())) {
      gaps.accept("messages of the period have expired by the option retention of their workflows");
    }
    if (!(event instanceof Event.MessageAccepted it) || !StoredMessages.wasEvaluated(it)) {
      return;
    }
    Event.KeptMessage body = it.message();
    if (body == null || !period.contains(body.receivedAt())) {
      return;
    }
    if (kept == null || !kept.receipts().contains(it.client(), it.messageId(), body.receivedAt())) {
      slice.add(new Stored(withoutValues(it, body), false));
    }
  }

  private static KeptMessage withoutValues(Event.MessageAccepted accepted, Event.KeptMessage body) {
    return new KeptMessage(
        0,
        accepted.messageId(),
        accepted.client(),
        body.type(),
        body.receivedAt(),
        body.receivedAt(),
        accepted.catalogVersion(),
        accepted.matched(),
        body.payload(),
        body.changes(),
        UsedRows.NONE,
        null,
        UsedRows.NONE,
        body.roles());
  }
}
