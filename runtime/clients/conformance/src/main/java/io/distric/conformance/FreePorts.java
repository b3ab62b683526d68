package io.distric.conformance;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds ports for servers that stop and start again. They are below the range from which the system
 * takes the ports of clients, so that no client gets one in between. Thread-safe.
 */
final class FreePorts {

  private static final int FIRST = 10_000;
  private static final int COUNT = 2_000;
  private static final int PORTS_PER_PROCESS = 100;
  private static final AtomicInteger NEXT =
      new AtomicInteger((int) (ProcessHandle.current().pid() * PORTS_PER_PROCESS % COUNT));

  private FreePorts() {}

  static int next() {
    for (int i = 0; i < COUNT; i++) {
      int port = FIRST + NEXT.getAndIncrement() % COUNT;
      if (isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException("no port from " + FIRST + " is free");
  }

  static String address(int port) {
    return "127.0.0.1:" + port;
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException inUse) {
      return false;
    }
  }
}
