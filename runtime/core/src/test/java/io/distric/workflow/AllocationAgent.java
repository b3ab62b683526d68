package io.distric.workflow;

import com.sun.management.ThreadMXBean;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A Java agent for {@code scripts/benchmark regression}. It sends the number of bytes that the JVM
 * has allocated to each connection. The metric of a node changes only at garbage collections.
 */
public final class AllocationAgent {

  private AllocationAgent() {}

  /** Listens on a free port of the loopback address, and prints the port. */
  public static void premain(String options) throws IOException {
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    System.out.println("allocations on port " + server.getLocalPort());
    Thread.ofPlatform().daemon().name("allocations").start(() -> serve(server));
  }

  private static void serve(ServerSocket server) {
    while (true) {
      try (Socket socket = server.accept()) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        new DataOutputStream(socket.getOutputStream())
            .writeLong(threads.getTotalThreadAllocatedBytes());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
