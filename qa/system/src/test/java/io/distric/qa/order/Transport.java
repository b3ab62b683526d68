package io.distric.qa.order;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.protobuf.ByteString;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.command.SourceOffset;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.SocketAnswers;
import io.distric.source.SourceNode;
import io.distric.source.SourceRecord;
import io.distric.verticle.launch.Node;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Sends messages on one connection without waiting for their answers, and then checks these. */
enum Transport {
  PIPELINED_HTTP,
  TCP,
  WEB_SOCKET,
  GRPC_STREAM,
  SOURCE;

  private static final int DEADLINE_SECONDS = 60;

  void send(Node node, SourceNode source, List<String> messages) throws Exception {
    switch (this) {
      case PIPELINED_HTTP -> sendRequests(node, messages);
      case TCP -> sendFrames(node, messages);
      case WEB_SOCKET -> sendTexts(node, messages);
      case GRPC_STREAM -> sendStream(node, messages);
      case SOURCE -> sendRecords(source, messages);
    }
  }

  /** Every third request has a list, so that requests with and without the fast path alternate. */
  private static void sendRequests(Node node, List<String> messages) throws IOException {
    StringBuilder requests = new StringBuilder();
    int count = 0;
    for (int from = 0; from < messages.size(); count++) {
      int to = Math.min(messages.size(), from + (count % 3 == 2 ? 20 : 1));
      String body = to == from + 1 ? messages.get(from) : messages.subList(from, to).toString();
      requests
          .append("POST /api/v1/messages HTTP/1.1\r\nHost: 127.0.0.1\r\n")
          .append(to == messages.size() ? "Connection: close\r\n" : "")
          .append("Content-Type: application/json\r\n")
          .append("Content-Length: " + body.length() + "\r\n\r\n" + body);
      from = to;
    }
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort())) {
      socket.setSoTimeout(DEADLINE_SECONDS * 1000);
      socket.getOutputStream().write(requests.toString().getBytes(UTF_8));
      String answers = new String(socket.getInputStream().readAllBytes(), UTF_8);
      assertEquals(
          count, Pattern.compile("HTTP/1.1 202").matcher(answers).results().count(), answers);
    }
  }

  private static void sendFrames(Node node, List<String> messages) throws IOException {
    try (FrameClient client = FrameClient.open(node)) {
      for (int i = 0; i < messages.size(); i++) {
        client.send(i + 1, FrameClient.MESSAGES, "", messages.get(i));
      }
      client.read(messages.size()).values().forEach(it -> assertEquals(202, it.status(), it::body));
    }
  }

  private static void sendTexts(Node node, List<String> messages) throws InterruptedException {
    URI uri = URI.create(node.url().replace("http", "ws") + "/api/v1/messages");
    SocketAnswers answers = new SocketAnswers();
    try (HttpClient client = HttpClient.newHttpClient()) {
      WebSocket socket = client.newWebSocketBuilder().buildAsync(uri, answers).join();
      try {
        messages.forEach(message -> socket.sendText(message, true).join());
        for (int i = 0; i < messages.size(); i++) {
          String answer = answers.next();
          assertEquals("accepted", new JsonObject(answer).getString("status"), answer);
        }
      } finally {
        socket.abort();
        client.shutdownNow();
      }
    }
  }

  private static void sendStream(Node node, List<String> messages) throws Exception {
    List<SendRequest> requests =
        messages.stream()
            .map(it -> SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8(it)).build())
            .toList();
    try (GrpcClient client = new GrpcClient(node)) {
      GrpcClient.Call<SendResponse> call =
          client.call(
              "distric.v1.Ingest", "SendStream", "", SendResponse.getDefaultInstance(), requests);
      for (int i = 0; i < messages.size(); i++) {
        SendResponse answer = call.next();
        assertFalse(answer.hasError(), answer::toString);
      }
    }
  }

  private static void sendRecords(SourceNode source, List<String> messages) throws Exception {
    List<CompletableFuture<List<Reply>>> answers = new ArrayList<>();
    for (int i = 0; i < messages.size(); i++) {
      SourceOffset place = new SourceOffset("topic", 0, i);
      byte[] content = messages.get(i).getBytes(UTF_8);
      answers.add(
          source.take(List.of(new SourceRecord(place, "r" + i, null, null, null, content))));
    }
    for (CompletableFuture<List<Reply>> answer : answers) {
      assertInstanceOf(Receipt.class, answer.get(DEADLINE_SECONDS, TimeUnit.SECONDS).getFirst());
    }
  }
}
