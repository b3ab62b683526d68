package io.distric.workflow.state.messages;

import io.distric.api.Event;
import io.distric.api.SignalStatus;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Reach;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A rule's signal or cancellation for all open instances with some labels or with a key. It visits
 * them from the newest to the oldest, so that it can continue at a position and visits none twice.
 *
 * @param position the instances that are left
 */
public record Broadcast(RoutedSignal routed, Reach reach, Position position) {

  /**
   * The progress of a broadcast.
   *
   * @param sequenceEnd only instances with a lower {@link InstanceHeader#sequence} are left
   * @param idEnd only instances with a lower id are left
   * @param found whether an instance was selected so far
   * @param dueAt engine time from which the broadcast can continue
   */
  public record Position(long sequenceEnd, UUID idEnd, boolean found, long dueAt) {}

  /** Creates a broadcast for the instances that were created before a number in their order. */
  public static Broadcast of(RoutedSignal routed, Reach reach, long sequenceEnd, long now) {
    UUID last = new UUID(Long.MAX_VALUE, Long.MAX_VALUE);
    return new Broadcast(routed, reach, new Position(sequenceEnd, last, false, now));
  }

  /** Returns whether the action is for a candidate in its current state. */
  public boolean selects(InstanceState instance) {
    InstanceHeader header = instance.header;
    // A cancellation would stop the steps of on_failure in an instance that is already ending.
    boolean open =
        reach.cancels()
            ? instance.phase == Phase.MAIN || instance.phase.isPending()
            : instance.phase != Phase.HELD;
    return open
        && header.plan.body == null
        && header.sequence < position.sequenceEnd
        && reach.labels().areIn(header.fields);
  }

  /** Returns whether the broadcast has yet to visit an instance, and would select it. */
  public boolean isOnItsWayTo(InstanceState instance) {
    InstanceHeader header = instance.header;
    String key = routed.key();
    boolean candidate =
        key == null
            ? !reach.labels().isEmpty() && header.id().compareTo(position.idEnd) < 0
            : key.equals(header.start.key());
    return candidate && routed.workflow().equals(header.plan.workflow) && selects(instance);
  }

  /** Returns the broadcast after a candidate. */
  public Broadcast after(InstanceHeader candidate, boolean selected) {
    boolean found = position.found || selected;
    return with(
        routed.key() == null
            ? new Position(position.sequenceEnd, candidate.id(), found, position.dueAt)
            : new Position(candidate.sequence, position.idEnd, found, position.dueAt));
  }

  /** Returns the broadcast that continues at an engine time. */
  public Broadcast dueAt(long time) {
    return with(new Position(position.sequenceEnd, position.idEnd, position.found, time));
  }

  private Broadcast with(Position other) {
    return new Broadcast(routed, reach, other);
  }

  /** Returns whether one instance could be selected by both broadcasts. */
  boolean mayOverlap(Broadcast other, boolean anySpelling) {
    String key = routed.key();
    return routed.workflow().equals(other.routed.workflow())
        && (key == null || other.routed.key() == null || key.equals(other.routed.key()))
        && (anySpelling
            ? reach.labels().standard().agreeWith(other.reach.labels().standard())
            : reach.labels().agreeWith(other.reach.labels()));
  }

  /** Returns an event about one instance, or about the whole broadcast. */
  public Event event(
      long now, SignalStatus status, @Nullable UUID instance, @Nullable String reason) {
    return routed.event(now, status, instance, reason, reach);
  }

  byte[] toBytes() {
    WireWriter out = new WireWriter(128);
    routed.writeTo(out);
    reach.writeTo(out);
    out.varint(position.sequenceEnd);
    out.uuid(position.idEnd);
    out.flag(position.found);
    out.signed(position.dueAt);
    return out.toByteArray();
  }

  static Broadcast readFrom(WireReader in) {
    return new Broadcast(
        RoutedSignal.readFrom(in),
        Reach.readFrom(in),
        new Position(in.varint(), in.uuid(), in.flag(), in.signed()));
  }
}
