package io.distric.config;

import java.time.Duration;

/**
 * Event streams over WebSocket and as Server-Sent Events. Section {@code stream}.
 *
 * @param connectionsMax maximum number of open streams; further ones get status 503
 * @param subscriptionsMax maximum number of subscriptions for each WebSocket
 * @param queueBytesMax maximum size of the send queue of a stream. Clients that are further behind
 *     get their events from the event journal. If the heap is small, the limit is lower, so that
 *     {@code stream.connectionsMax} queues need at most 3% of the heap
 * @param frameBytesMax maximum size of a frame from a client
 * @param stallTimeout if the send queue of a stream is full and the client has not read half of it
 *     within this time, the connection is closed. A WebSocket is closed with code 1013 and the last
 *     cursor as reason, so that the client can resume
 * @param pageEvents number of events that are read from the event journal at a time for a client
 *     that is behind
 * @param pagesInflightMax maximum number of parallel reads from the event journal, for each event
 *     loop
 */
public record StreamConfig(
    @Default("1000") int connectionsMax,
    @Default("64") int subscriptionsMax,
    @Default("256Ki") int queueBytesMax,
    @Default("64Ki") int frameBytesMax,
    @Default("5s") Duration stallTimeout,
    @Default("512") int pageEvents,
    @Default("16") int pagesInflightMax) {

  /** The smallest namespace can have this many streams. */
  private static final int CONNECTIONS_MIN = 50;

  public StreamConfig {
    new Constraints()
        .positive("connectionsMax", connectionsMax)
        .positive("subscriptionsMax", subscriptionsMax)
        .positive("queueBytesMax", queueBytesMax)
        .positive("frameBytesMax", frameBytesMax)
        .positive("stallTimeout", stallTimeout)
        .positive("pageEvents", pageEvents)
        .positive("pagesInflightMax", pagesInflightMax)
        .verify();
  }

  /** Returns how many streams a namespace can have, so that their queues fit into its memory. */
  public int connectionsMax(Scope scope) {
    long all = MemorySize.parse(HeapBudget.EVENT_STREAMS).bytes();
    long fitting = scope.memory(all) / socketBytesMax();
    return (int) Math.min(connectionsMax, Math.max(CONNECTIONS_MIN, fitting));
  }

  /** Returns the maximum size of a send queue, which is lower if the heap is small. */
  public int socketBytesMax() {
    long all = MemorySize.parse(HeapBudget.EVENT_STREAMS).bytes();
    return Math.clamp(all / connectionsMax, 1, queueBytesMax);
  }
}
