package io.distric.source;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.command.RefusedRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node that only remembers the messages, and the positions of sources. Thread-safe. */
public final class MemoryNode implements SourceNode {

  public static final Reply ACCEPTED =
      new Receipt(
          "", true, false, 1, List.of(), List.of(), 0, "", List.of(), List.of(), null, List.of(),
          List.of());
  public static final Problem FULL = ProblemCode.OVERLOADED.retry("the node is full", 1);

  private final Map<String, Long> positions = new ConcurrentHashMap<>();
  private final Map<String, Long> marks = new ConcurrentHashMap<>();
  private final Queue<SourceRecord> taken = new ConcurrentLinkedQueue<>();
  private final List<RefusedRecord> refused = new CopyOnWriteArrayList<>();

  private final List<List<String>> attempts = new CopyOnWriteArrayList<>();
  private final List<Integer> storedRefusals = new CopyOnWriteArrayList<>();

  private volatile int bytesMax;
  private volatile long batchBytesMax;
  private volatile int backlogMax;

  /** The reply to the next messages; null: they get none, as if the node crashed. */
  private volatile Reply reply = ACCEPTED;

  public void reply(Reply next) {
    reply = next;
  }

  /** Refuses all messages, and lets a reader keep some. With 0, takes them again. */
  public void fill(int backlog) {
    reply = backlog == 0 ? ACCEPTED : FULL;
    backlogMax = backlog;
  }

  /** Returns the content of the messages of each refused attempt. */
  public List<List<String>> attempts() {
    return List.copyOf(attempts);
  }

  /** Returns the highest number of refused messages that were stored at once. */
  public int storedRefusalsMax() {
    return storedRefusals.stream().max(Integer::compare).orElse(0);
  }

  /** Returns the ids of the messages that were taken or have no reply, in order. */
  public List<String> ids() {
    return taken.stream().map(SourceRecord::id).toList();
  }

  /** Returns the content of the same messages. */
  public List<String> contents() {
    return taken.stream().map(MemoryNode::text).toList();
  }

  private static String text(SourceRecord record) {
    return new String(record.content(), StandardCharsets.UTF_8);
  }

  /** Returns the highest position of all parts. */
  public long positionMax() {
    return positions.values().stream().max(Long::compare).orElse(-1L);
  }

  /** Moves all positions back, as if the node had crashed before it stored them. */
  public void rewind(long position) {
    positions.replaceAll((part, stored) -> position);
  }

  /** Returns the size of the largest message. */
  public int bytesMax() {
    return bytesMax;
  }

  /** Returns the size of the largest batch of messages. */
  public long batchBytesMax() {
    return batchBytesMax;
  }

  /** Returns the error codes of the refused messages. */
  public List<String> refused() {
    return refused.stream().map(RefusedRecord::code).toList();
  }

  @Override
  public String missing() {
    return "";
  }

  @Override
  public boolean reads(String part) {
    return true;
  }

  @Override
  public long position(String part) {
    return positions.getOrDefault(part, -1L);
  }

  @Override
  public long takenEnd(String part) {
    return taken.stream()
        .map(SourceRecord::place)
        .filter(place -> place.part().equals(part))
        .mapToLong(place -> place.offset() + 1)
        .reduce(position(part), Math::max);
  }

  @Override
  public long mark(String part, String name) {
    return marks.getOrDefault(part + " " + name, -1L);
  }

  @Override
  public CompletableFuture<Void> raiseMark(String part, String name, long value) {
    marks.merge(part + " " + name, value, Math::max);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<List<Reply>> take(List<SourceRecord> records) {
    Reply next = reply;
    records.forEach(record -> bytesMax = Math.max(bytesMax, record.content().length));
    batchBytesMax =
        Math.max(batchBytesMax, records.stream().mapToLong(it -> it.content().length).sum());
    List<SourceRecord> valid = records.stream().filter(it -> it.fault() == null).toList();
    if (FULL.equals(next)) {
      attempts.add(valid.stream().map(MemoryNode::text).toList());
    } else {
      taken.addAll(valid);
    }
    return next == null
        ? new CompletableFuture<>()
        : CompletableFuture.completedFuture(
            records.stream()
                .map(it -> Objects.<Reply>requireNonNullElse(it.fault(), next))
                .toList());
  }

  @Override
  public CompletableFuture<Void> advance(String part, long next, List<RefusedRecord> records) {
    positions.merge(part, next, Math::max);
    refused.addAll(records);
    storedRefusals.add(records.size());
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public int backlogMax() {
    return backlogMax;
  }
}
