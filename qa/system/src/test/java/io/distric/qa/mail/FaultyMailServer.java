package io.distric.qa.mail;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A mail server without TLS that misbehaves at one point of each dialogue. Thread-safe. */
final class FaultyMailServer implements AutoCloseable {

  final List<String> lines = new CopyOnWriteArrayList<>();
  final AtomicInteger ended = new AtomicInteger();

  private final ServerSocket listener;
  private final String point;
  private final String fault;

  /**
   * Starts the server.
   *
   * @param point the beginning of a command, or {@code greeting}
   * @param fault a reply, or one of {@code close}, {@code reset}, {@code silence} and {@code flood}
   */
  FaultyMailServer(String point, String fault) throws IOException {
    this("127.0.0.1", 0, point, fault);
  }

  FaultyMailServer(String address, int port, String point, String fault) throws IOException {
    this.listener = new ServerSocket(port, 0, InetAddress.ofLiteral(address));
    this.point = point;
    this.fault = fault;
    Thread.startVirtualThread(this::serve);
  }

  String url() {
    return "smtp://127.0.0.1:" + port();
  }

  int port() {
    return listener.getLocalPort();
  }

  private void serve() {
    while (!listener.isClosed()) {
      try (Socket socket = listener.accept()) {
        talk(socket);
      } catch (IOException e) {
        lines.add("ended by " + e);
      }
      ended.incrementAndGet();
    }
  }

  private void talk(Socket socket) throws IOException {
    var in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    boolean inMail = false;
    for (String line = "greeting"; line != null; line = in.readLine()) {
      lines.add(line);
      if (inMail && !line.equals(".")) {
        continue;
      }
      String reply = line.startsWith(point) ? fault : usualReply(line);
      inMail = reply.startsWith("354");
      if (reply.equals("close") || reply.equals("reset")) {
        socket.setSoLinger(reply.equals("reset"), 0);
        return;
      }
      if (!reply.equals("silence")) {
        String sent = reply.equals("flood") ? "x".repeat(100_000) : reply + "\r\n";
        socket.getOutputStream().write(sent.getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private static String usualReply(String command) {
    return switch (command.split(" ", -1)[0]) {
      case "greeting" -> "220 ready";
      case "EHLO" -> "250-hello\r\n250-PIPELINING\r\n250-starttls\r\n250 AUTH PLAIN";
      case "STARTTLS" -> "502 no certificate";
      case "DATA" -> "354 go on";
      default -> "250 ok";
    };
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
