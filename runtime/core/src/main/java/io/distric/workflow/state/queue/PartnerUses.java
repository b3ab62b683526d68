package io.distric.workflow.state.queue;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.protocol.Partner;
import io.distric.protocol.PartnerValues;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps slots for other {@link Partner}s while one does not answer. Confined to the apply thread.
 *
 * <p>A partner is <i>silent</i> unless it has just answered. A silent one gets a slot only while it
 * has fewer than nine times as many as all silent ones leave over. So it cannot take the last
 * tenth, and a second one leaves a part of that tenth.
 */
public final class PartnerUses implements StatePart<PartnerUses.Answered> {

  /** Also the number of slots that each partner can have. */
  private static final int FACTOR = 9;

  /** A partner that begins to hang still gets each slot for this time. */
  private static final long ANSWER_MILLIS = 1000;

  private final Supplier<Map<String, byte[]>> values;

  // The order of these three must not matter, because it can differ between replicas.
  private final Map<Partner, Integer> running = new LinkedHashMap<>();
  private final Map<Partner, Integer> waiting = new LinkedHashMap<>();
  private final Set<Partner> busy = new LinkedHashSet<>();

  /** The time of the last answer of each partner that is not silent, the oldest first. */
  private final SequencedMap<Partner, Long> answers = new LinkedHashMap<>();

  /** Number of running tasks of silent partners, by type. */
  private final Map<String, Integer> silent = new TreeMap<>();

  /** A partner has answered at an engine time. */
  public record Answered(Partner partner, long at) {}

  /**
   * A silent partner that gets no more slots.
   *
   * @param host see {@link Partner#host}
   */
  public record Held(Partner partner, String host, int running, int waiting) {}

  /** Creates the counts of a partition that has the {@link PartnerValues}. */
  public PartnerUses(Supplier<Map<String, byte[]>> values) {
    this.values = values;
  }

  /** Returns whether a partner has so many slots that it matters whether it answers. */
  public boolean isBusy(Partner partner) {
    return busy.contains(partner);
  }

  public boolean isAnyBusy() {
    return !busy.isEmpty();
  }

  /** Returns whether the tasks of a partner have to leave the free slots to others. */
  boolean isHeld(Partner partner) {
    if (!busy.contains(partner) || answers.containsKey(partner)) {
      return false;
    }
    long slots = PartnerValues.slots(partner.type(), values.get());
    long left = slots - silent.getOrDefault(partner.type(), 0);
    return slots > 0 && running.getOrDefault(partner, 0) >= FACTOR * left;
  }

  /** Returns the partners that are held and have tasks in the lanes, in any order. */
  public List<Held> held() {
    List<Held> held = new ArrayList<>();
    for (Partner partner : busy) {
      if (waits(partner) && isHeld(partner)) {
        held.add(
            new Held(
                partner,
                partner.host(connection -> PartnerValues.host(connection, values.get())),
                running.getOrDefault(partner, 0),
                waiting.getOrDefault(partner, 0)));
      }
    }
    return held;
  }

  /** Returns the event for which the tasks of each {@link #held} partner wait. */
  public Map<Partner, String> reasons() {
    Map<Partner, String> reasons = new LinkedHashMap<>();
    for (Held it : held()) {
      reasons.put(
          it.partner,
          "its turn: "
              + Partner.describe(it.host, it.partner.connection())
              + " has not answered "
              + it.running
              + " running tasks, and the remaining slots are kept for other hosts");
    }
    return reasons;
  }

  /** Returns whether a partner has tasks in the lanes. */
  boolean waits(Partner partner) {
    return waiting.containsKey(partner);
  }

  void countWaiting(Partner partner, int tasks) {
    if (!partner.name().isEmpty()) {
      waiting.merge(partner, tasks, PartnerUses::sumOrNull);
    }
  }

  public void countRunning(Partner partner, int tasks) {
    if (partner.name().isEmpty()) {
      return;
    }
    Integer count = running.merge(partner, tasks, PartnerUses::sumOrNull);
    if (count != null && count >= FACTOR) {
      busy.add(partner);
    } else {
      busy.remove(partner);
    }
    if (!answers.containsKey(partner)) {
      silent.merge(partner.type(), tasks, Integer::sum);
    }
  }

  private static @Nullable Integer sumOrNull(Integer one, Integer other) {
    return one + other == 0 ? null : one + other;
  }

  @Override
  public void apply(Answered answer) {
    Partner partner = answer.partner;
    if (answers.putLast(partner, answer.at) == null) {
      silent.merge(partner.type(), -running.getOrDefault(partner, 0), Integer::sum);
    }
  }

  /** Forgets old answers. Call it before each entry. */
  public void forgetAnswers(long now) {
    while (!answers.isEmpty() && answers.firstEntry().getValue() + ANSWER_MILLIS <= now) {
      Partner partner = answers.pollFirstEntry().getKey();
      silent.merge(partner.type(), running.getOrDefault(partner, 0), Integer::sum);
    }
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.PARTNER_ANSWERS;
  }

  @Override
  public Copy copy() {
    List<byte[]> records = new ArrayList<>();
    answers.forEach(
        (partner, at) -> {
          WireWriter out = new WireWriter(64);
          out.text(partner.type());
          out.text(partner.name());
          out.signed(at);
          records.add(out.toByteArray());
        });
    return Copy.of(records);
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    apply(new Answered(new Partner(in.text(), in.text()), in.signed()));
    in.expectEnd();
  }
}
