package io.distric.verticle.bulk;

import io.distric.access.NamePatterns;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Command;
import io.distric.verticle.gateway.ClusterTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The request of a bulk action. The {@link ClusterTable} has up to five values for an action, and
 * each has one writer while it runs: the order, the {@link BulkProgress} and the {@link
 * PendingUndos} of the leader, the wish to stop, and the mark of an erasure. The order changes only
 * at the end of the action, and in an erasure after it.
 *
 * @param body the JSON of the request
 * @param sender the client that started the action
 * @param before only instances with lower ids existed at the start
 * @param versions for a move: the versions of the workflow and its children at the start
 * @param limit if there is one, the start is that of the confirmed dry run
 */
record BulkOrder(
    String id,
    String body,
    BulkSender sender,
    long createdAt,
    UUID before,
    String versions,
    BulkLimit limit) {
  private static final String PREFIX = "bulk/order/";

  /** Returns all orders, the newest first. */
  static List<BulkOrder> all(SortedMap<String, byte[]> values) {
    return values.subMap(PREFIX, PREFIX + Character.MAX_VALUE).values().stream()
        .map(BulkOrder::read)
        .sorted(Comparator.comparingLong(BulkOrder::createdAt).reversed())
        .toList();
  }

  static Set<String> ids(SortedMap<String, byte[]> values) {
    return values.subMap(PREFIX, PREFIX + Character.MAX_VALUE).keySet().stream()
        .map(key -> key.substring(PREFIX.length()))
        .collect(Collectors.toSet());
  }

  static Optional<BulkOrder> find(SortedMap<String, byte[]> values, String id) {
    return Optional.ofNullable(values.get(PREFIX + id)).map(BulkOrder::read);
  }

  /** Returns the command that stores another body; none if it is the same. */
  List<Command.SetValue> changesTo(String other) {
    BulkOrder changed = new BulkOrder(id, other, sender, createdAt, before, versions, limit);
    return other.equals(body)
        ? List.of()
        : List.of(new Command.SetValue(key(), changed.toBytes(), null));
  }

  String key() {
    return PREFIX + id;
  }

  String progressKey() {
    return "bulk/progress/" + id;
  }

  String undosKey() {
    return "bulk/undos/" + id;
  }

  /** The value is the name of the client that has stopped the action. */
  String stopKey() {
    return "bulk/stop/" + id;
  }

  /** The value exists while an erasure waits for the end of the action. It is empty. */
  static String eraseKey(String id) {
    return "bulk/erase/" + id;
  }

  BulkProgress progress(SortedMap<String, byte[]> values) {
    byte[] stored = values.get(progressKey());
    BulkProgress progress = stored == null ? new BulkProgress(before) : BulkProgress.read(stored);
    progress.setUndos(PendingUndos.read(values.get(undosKey())));
    return progress;
  }

  byte[] toBytes() {
    WireWriter out = new WireWriter(512);
    List.of(id, body, sender.name(), sender.displayName()).forEach(out::text);
    for (List<String> texts : List.of(sender.roles(), sender.workflows().patterns())) {
      out.varint(texts.size());
      texts.forEach(out::text);
    }
    out.text(sender.keyId());
    out.text(sender.address());
    out.varint(createdAt);
    out.uuid(before);
    out.text(versions);
    if (!limit.equals(BulkLimit.NONE)) {
      out.varint(limit.matches());
      out.varint(limit.targets());
    }
    return out.toByteArray();
  }

  private static BulkOrder read(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    return new BulkOrder(
        in.text(),
        in.text(),
        new BulkSender(
            in.text(),
            in.text(),
            in.list(1, in::text),
            new NamePatterns(in.list(1, in::text)),
            in.text(),
            in.text()),
        in.varint(),
        in.uuid(),
        in.text(),
        in.remaining() == 0 ? BulkLimit.NONE : new BulkLimit(in.varint(), in.varint()));
  }
}
