package io.distric.verticle.ingest.batch;

import io.distric.api.Problem;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.protocol.InboundMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The messages of one request or frame. They go to an evaluator together, or are refused together.
 * Confined to the context of the server.
 */
final class Request implements PendingTable.Answer {

  private static final long NOT_PASSED = -1;
  private static final int UNAVAILABLE = 503;

  private final String client;
  private final long receivedAt;
  private final PendingTable.Answer answer;
  private final Consumer<Request> afterWork;
  private List<InboundMessage> messages = new ArrayList<>(1);
  private int size;
  private long bytes;
  private int replies;
  private boolean timedOut;
  private boolean stored;
  private long queuedAt;
  private long round = NOT_PASSED;
  private long passedAt;

  /**
   * Creates a request without messages.
   *
   * @param receivedAt time of arrival in milliseconds since the epoch
   * @param afterWork is called when all messages have their replies, unless they were refused
   */
  Request(String client, long receivedAt, PendingTable.Answer answer, Consumer<Request> afterWork) {
    this.client = client;
    this.receivedAt = receivedAt;
    this.answer = answer;
    this.afterWork = afterWork;
  }

  void add(InboundMessage message) {
    messages.add(message);
    size++;
    bytes += message.length() + PendingTable.OVERHEAD;
  }

  /** Returns the messages, and forgets them. */
  List<InboundMessage> takeMessages() {
    List<InboundMessage> taken = messages;
    messages = List.of();
    return taken;
  }

  @Override
  public void reply(int item, Reply reply) {
    replies++;
    stored |= reply instanceof Receipt receipt && receipt.accepted();
    timedOut |= reply instanceof Problem problem && problem.status() == UNAVAILABLE;
    if (isAnswered() && round != NOT_PASSED) {
      afterWork.accept(this);
    }
    answer.reply(item, reply);
  }

  @Override
  public boolean awaitsResults() {
    return answer.awaitsResults();
  }

  void enqueue(long now) {
    queuedAt = now;
  }

  void pass(long inRound, long now) {
    round = inRound;
    passedAt = now;
  }

  String client() {
    return client;
  }

  long receivedAt() {
    return receivedAt;
  }

  int size() {
    return size;
  }

  /** Returns the memory that its messages take until their replies. */
  long bytes() {
    return bytes;
  }

  @SuppressWarnings("ReferenceEquality")
  boolean isFor(PendingTable.Answer other) {
    return answer == other;
  }

  boolean isAnswered() {
    return replies == size;
  }

  /** Returns whether a message has waited for a log in vain. */
  boolean hasTimedOut() {
    return timedOut;
  }

  boolean wasStored() {
    return stored;
  }

  long queuedAt() {
    return queuedAt;
  }

  long round() {
    return round;
  }

  long passedAt() {
    return passedAt;
  }
}
