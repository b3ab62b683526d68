package io.distric.qa.faults.outgoing;

import static io.distric.qa.faults.outgoing.GeneratedAnswer.DATA;
import static io.distric.qa.faults.outgoing.GeneratedAnswer.END_HEADERS;
import static io.distric.qa.faults.outgoing.GeneratedAnswer.END_STREAM;
import static io.distric.qa.faults.outgoing.GeneratedAnswer.HEADERS;
import static io.distric.qa.faults.outgoing.GeneratedAnswer.PING;
import static io.distric.qa.faults.outgoing.GeneratedAnswer.SETTINGS;
import static io.distric.qa.faults.outgoing.GeneratedAnswer.field;
import static io.distric.qa.faults.outgoing.GeneratedAnswer.frame;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Thread-safe. A server on the loopback address that gives one generated answer to each request,
 * until the test switches it to a tidy one. The requests have no body.
 */
final class AnsweringServer implements AutoCloseable {

  static final String SECOND = "{\"second\":true}";

  private final ServerSocket server = new ServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final GeneratedAnswer answer;
  private final SSLContext tls;
  private volatile boolean tidy;

  AnsweringServer(GeneratedAnswer answer, SSLContext tls) throws IOException {
    this.answer = answer;
    this.tls = tls;
    Thread.startVirtualThread(this::accept);
  }

  String url() {
    return (answer.http2() ? "https" : "http") + "://127.0.0.1:" + server.getLocalPort() + "/";
  }

  void answerTidily() {
    tidy = true;
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        sockets.add(socket);
        Thread.startVirtualThread(() -> serve(socket));
      }
    } catch (IOException _) {
      // The test has closed the server.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      if (answer.http2()) {
        SSLSocket secure = (SSLSocket) tls.getSocketFactory().createSocket(socket, null, true);
        secure.setHandshakeApplicationProtocolSelector((_, _) -> "h2");
        serveHttp2(secure);
      } else {
        serveHttp1(socket);
      }
    } catch (IOException _) {
      // The node has closed the connection.
    }
  }

  private void serveHttp1(Socket socket) throws IOException {
    var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (line.isEmpty() && tidy) {
        String head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: ";
        write(socket, head + SECOND.length() + "\r\n\r\n" + SECOND);
      } else if (line.isEmpty()) {
        write(socket, answer.bytes().apply(0));
        if (answer.closes()) {
          return;
        }
      }
    }
  }

  private void serveHttp2(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    in.skipNBytes(24);
    write(socket, frame(SETTINGS, 0, 0, ""));
    while (true) {
      int lengthAndType = in.readInt();
      int type = lengthAndType & 0xff;
      boolean ends = (in.readByte() & END_STREAM) != 0;
      int stream = in.readInt();
      String payload = new String(in.readNBytes(lengthAndType >>> 8), ISO_8859_1);
      if ((type == SETTINGS || type == PING) && !ends) {
        write(socket, frame(type, END_STREAM, 0, type == PING ? payload : ""));
      } else if ((type == HEADERS || type == DATA) && ends) {
        write(socket, tidy ? second(stream) : answer.bytes().apply(stream));
      }
    }
  }

  private static String second(int stream) {
    String fields = field(":status", "200") + field("content-type", "application/json");
    return frame(HEADERS, END_HEADERS, stream, fields) + frame(DATA, END_STREAM, stream, SECOND);
  }

  private static void write(Socket socket, String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
