package io.distric.verticle.cli.load;

/** A connection of a load test. Confined to the event loop of its {@link LoadLoop}. */
interface LoadConnection {

  /**
   * Sends the next of the prepared requests, which are repeated in turn. The connection reports the
   * answer with {@link LoadLoop#answered}.
   *
   * @param number number of requests that the event loop has sent before
   */
  void send(long number, SendTime time);

  void close();
}
