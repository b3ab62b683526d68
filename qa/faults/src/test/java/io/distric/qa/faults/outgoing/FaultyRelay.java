package io.distric.qa.faults.outgoing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Thread-safe. Passes bytes between ports of the loopback address, and breaks one connection. */
final class FaultyRelay implements AutoCloseable {

  enum Fault {
    CLOSE,
    RESET,
    /** As a firewall does: both ends believe that the connection is open. */
    FORGET
  }

  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  private final ServerSocket server = new ServerSocket(0, 10, LOOPBACK);
  private final List<Link> links = new CopyOnWriteArrayList<>();
  private final AtomicInteger segmentsLeft;
  private final int target;
  private final Fault fault;
  private final int percent;

  /**
   * Starts the relay.
   *
   * @param segments number of reads, in both directions, that pass before the fault
   * @param percent part of the next read that still passes
   */
  FaultyRelay(int target, Fault fault, int segments, int percent) throws IOException {
    this.target = target;
    this.fault = fault;
    this.segmentsLeft = new AtomicInteger(segments);
    this.percent = percent;
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  /** Causes the fault now, in each connection. */
  void strike() {
    links.forEach(Link::strike);
  }

  private void accept() {
    try {
      while (true) {
        Link link = new Link(server.accept(), new Socket(LOOPBACK, target));
        links.add(link);
        Thread.startVirtualThread(() -> link.pass(link.client, link.partner));
        Thread.startVirtualThread(() -> link.pass(link.partner, link.client));
      }
    } catch (IOException _) {
      // The test has closed the relay.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    links.forEach(link -> link.close(false));
  }

  private final class Link {
    private final Socket client;
    private final Socket partner;
    private volatile boolean broken;

    Link(Socket client, Socket partner) {
      this.client = client;
      this.partner = partner;
    }

    void pass(Socket from, Socket to) {
      byte[] bytes = new byte[16 << 10];
      try {
        for (int n = from.getInputStream().read(bytes);
            n >= 0 && !broken;
            n = from.getInputStream().read(bytes)) {
          boolean last = segmentsLeft.getAndDecrement() == 0;
          if (last) {
            broken = true;
          }
          to.getOutputStream().write(bytes, 0, last ? n * percent / 100 : n);
          if (last) {
            strike();
          }
        }
        if (!broken) {
          to.shutdownOutput();
        }
      } catch (IOException _) {
        if (!broken) {
          close(true);
        }
      }
    }

    void strike() {
      broken = true;
      if (fault != Fault.FORGET) {
        close(fault == Fault.RESET);
      }
    }

    void close(boolean reset) {
      try (partner;
          client) {
        client.setSoLinger(reset, 0);
      } catch (IOException _) {
        // It is closed already.
      }
    }
  }
}
