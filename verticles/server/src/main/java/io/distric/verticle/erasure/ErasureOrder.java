package io.distric.verticle.erasure;

import io.distric.access.NamePatterns;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Erasure;
import io.distric.verticle.bulk.BulkSender;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The stored part of an erasure that never changes. Each value of an erasure has one writer: the
 * order, the {@link ErasureProgress} of the leader, the wish to stop, and the confirmation of each
 * coordinator.
 *
 * @param cancels whether open instances are cancelled first
 */
record ErasureOrder(
    Erasure erasure, boolean cancels, boolean dryRun, BulkSender sender, long createdAt) {

  private static final String PREFIX = "erasure/order/";

  /** Returns all orders, the oldest first. */
  static List<ErasureOrder> all(SortedMap<String, byte[]> values) {
    return values.subMap(PREFIX, PREFIX + Character.MAX_VALUE).values().stream()
        .map(ErasureOrder::read)
        .sorted(Comparator.comparingLong(ErasureOrder::createdAt))
        .toList();
  }

  static Optional<ErasureOrder> find(SortedMap<String, byte[]> values, String id) {
    return Optional.ofNullable(values.get(PREFIX + id)).map(ErasureOrder::read);
  }

  String id() {
    return erasure.id();
  }

  String key() {
    return PREFIX + id();
  }

  String progressKey() {
    return "erasure/progress/" + id();
  }

  /** The value is the name of the client that has stopped the action. */
  String stopKey() {
    return "erasure/stop/" + id();
  }

  /** The value is the number of hidden ids whose data the coordinator does not have. */
  String confirmationKey(String node) {
    return "erasure/confirmed/" + id() + "/" + node;
  }

  /** Returns the confirmations, also those of removed coordinators, by their keys. */
  SortedMap<String, byte[]> confirmations(SortedMap<String, byte[]> values) {
    return values.subMap(confirmationKey(""), confirmationKey("") + Character.MAX_VALUE);
  }

  ErasureProgress progress(SortedMap<String, byte[]> values) {
    byte[] stored = values.get(progressKey());
    return stored == null ? ErasureProgress.NEW : ErasureProgress.read(stored);
  }

  byte[] toBytes() {
    WireWriter out = new WireWriter(512);
    erasure.writeTo(out);
    out.flag(cancels);
    out.flag(dryRun);
    out.text(sender.name());
    out.text(sender.displayName());
    out.varint(sender.roles().size());
    sender.roles().forEach(out::text);
    out.text(sender.keyId());
    out.text(sender.address());
    out.varint(createdAt);
    return out.toByteArray();
  }

  private static ErasureOrder read(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    return new ErasureOrder(
        Erasure.readFrom(in),
        in.flag(),
        in.flag(),
        new BulkSender(
            in.text(), in.text(), in.list(1, in::text), NamePatterns.ALL, in.text(), in.text()),
        in.varint());
  }
}
