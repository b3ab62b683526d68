package io.distric.qa.access;

import static io.distric.qa.access.MarkedNode.MARK;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.StreamEvent;
import io.distric.grpc.v1.SubscribeRequest;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.qa.fixtures.AnswerSchemas;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A key that may not read data uses each operation and each entrance of a node. */
final class HiddenDataTest {

  private static final String HIDDEN = "[hidden]";

  @TempDir private static Path dir;
  private static MarkedNode api;
  private static String support;

  /** A line of {@code hidden-data-cases.txt}. */
  private record Case(String operation, int status, boolean marked, String request) {}

  @BeforeAll
  static void start() throws Exception {
    api = new MarkedNode(dir);
    support =
        api.run(0, api.admin, "token create support --role viewer,operator --hide-data").strip();
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @Test
  void shouldShowNoDataInTheAnswerOfAnyOperation() throws IOException {
    // given
    JsonObject document = api.json("GET /openapi.json");
    AnswerSchemas schemas = new AnswerSchemas(document);
    List<Case> cases = cases();
    Set<String> missing = addCasesOfOtherRoles(document, cases);
    assertEquals(Set.of(), missing, "add these to hidden-data-cases.txt");

    // when
    List<String> faults = new ArrayList<>();
    for (Case each : cases) {
      faults(each, schemas).forEach(fault -> faults.add(each.request + ": " + fault));
    }

    // then
    assertEquals("", String.join("\n", faults));
  }

  private static List<String> faults(Case each, AnswerSchemas schemas) {
    List<String> faults = new ArrayList<>();
    if (each.marked && !api.call(api.admin, each.request).body().contains(MARK)) {
      faults.add("an admin gets no data either");
    }
    HttpResponse<String> answer = api.call(support, each.request);
    if (answer.statusCode() != each.status) {
      faults.add("has the status " + answer.statusCode() + " " + answer.body());
    }
    if ((answer.headers().map() + answer.body()).contains(MARK)) {
      faults.add("shows data in " + answer.headers().map() + answer.body());
    }
    if (answer.body().contains("hidden") && !each.operation.endsWith("Api")) {
      String method = answer.request().method().toLowerCase(Locale.ROOT);
      faults.addAll(schemas.errors(method, schemas.described(answer.uri().getPath()), answer));
    }
    return faults;
  }

  private static List<Case> cases() throws IOException {
    List<Case> cases = new ArrayList<>();
    try (InputStream in = HiddenDataTest.class.getResourceAsStream("hidden-data-cases.txt")) {
      String text = new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
      for (String line : text.lines().filter(it -> !it.isEmpty() && it.charAt(0) != '#').toList()) {
        String[] parts = line.split(" ", 4);
        cases.add(
            new Case(parts[0], Integer.parseInt(parts[1]), parts[2].equals("data"), parts[3]));
      }
    }
    return cases;
  }

  /** Expects a refusal of the operations for other roles. Returns the others that have no case. */
  private static Set<String> addCasesOfOtherRoles(JsonObject document, List<Case> cases) {
    Set<String> missing = new TreeSet<>();
    JsonObject paths = document.getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      for (String method : paths.getJsonObject(path).fieldNames()) {
        JsonObject operation = paths.getJsonObject(path).getJsonObject(method);
        String id = operation.getString("operationId");
        JsonArray roles = operation.getJsonArray("x-roles");
        if (roles != null && !roles.contains("viewer") && !roles.contains("operator")) {
          String request =
              method.toUpperCase(Locale.ROOT) + " /" + path.replaceAll("\\{\\w+}", "a");
          cases.add(new Case(id, 403, false, request));
        } else if (cases.stream().noneMatch(each -> each.operation.equals(id))) {
          missing.add(id);
        }
      }
    }
    return missing;
  }

  @Test
  void shouldShowStatusesCodesAndLabelsAndSayWhatIsHidden() {
    // when
    JsonObject open = Team.json(api.call(support, "GET /instances/OPEN"));
    JsonObject failed = Team.json(api.call(support, "GET /instances/FAILED"));
    JsonObject identity = Team.json(api.call(support, "GET /identity"));

    // then
    assertEquals(JsonObject.of("customer", "c-7"), open.getJsonObject("labels"));
    assertEquals(HIDDEN, open.getString("input"));
    assertEquals(JsonObject.of("hidden", true), open.getJsonObject("state"));
    assertTrue(open.getJsonObject("reason").getString("message").contains("waits for"));
    assertEquals(
        JsonObject.of("code", "declined", "message", HIDDEN), failed.getJsonObject("error"));
    assertEquals(JsonObject.of("hide_data", true), identity.getJsonObject("scope"));
    assertTrue(identity.getJsonArray("operations").contains("getInstance"));
    assertFalse(identity.getJsonArray("operations").contains("listDecisions"));
  }

  @Test
  void shouldStreamStoredAndNewEventsWithoutTheirData() throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      // given
      String ticket =
          Team.json(api.call(support, "POST /tickets {\"path\": \"/api/v1/stream\"}"))
              .getString("ticket");
      String url = api.node.node().url() + "/api/v1/stream?ticket=" + ticket;
      SocketAnswers frames = new SocketAnswers();
      WebSocket socket =
          http.newWebSocketBuilder()
              .buildAsync(URI.create(url.replace("http", "ws")), frames)
              .join();
      socket.sendText("{\"op\":\"subscribe\",\"id\":\"s\",\"from\":\"start\"}", true).join();
      HttpRequest events =
          HttpRequest.newBuilder(URI.create(url + "&from=start&format=cloudevents"))
              .header("Accept", "text/event-stream")
              .build();
      List<SubscribeRequest> all = List.of(SubscribeRequest.newBuilder().setFrom("start").build());
      StreamEvent type = StreamEvent.getDefaultInstance();
      var call = api.grpc.call("distric.v1.Results", "Subscribe", support, type, all);
      var ofAdmin = api.grpc.call("distric.v1.Results", "Subscribe", api.admin, type, all);

      try (Stream<String> lines = http.send(events, BodyHandlers.ofLines()).body()) {
        // when
        String last = api.start("echo", "", "\"output\":{");

        // then
        Iterator<String> line = lines.iterator();
        expectNoData(upTo(last, line::next));
        expectNoData(upTo(last, frames::next));
        expectNoData(upTo(last, () -> call.next().getFrame()));
        assertFalse(upTo(last, () -> ofAdmin.next().getFrame()).contains(HIDDEN));
      } finally {
        socket.abort();
        http.shutdownNow();
      }
    }
  }

  /** Returns the frames up to the end of an instance. */
  private static String upTo(String instance, Callable<String> frames) throws Exception {
    StringBuilder all = new StringBuilder();
    String frame = "";
    while (!frame.contains(instance) || !frame.contains("instance.completed")) {
      frame = frames.call();
      all.append(frame);
    }
    return all.toString();
  }

  private static void expectNoData(String frames) {
    assertFalse(frames.contains(MARK), frames);
    for (String text : List.of("rule.emitted", "signal.", "task.failed", "declined", HIDDEN)) {
      assertTrue(frames.contains(text), text);
    }
  }

  @Test
  void shouldRefuseTheEntrancesOfSendersAndWorkers() throws Exception {
    try (FrameClient tcp = FrameClient.connect(api.node.node())) {
      // given
      SendRequest message =
          SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8("{}")).build();
      MessageReceipt receipt = MessageReceipt.getDefaultInstance();
      CoordinatorMessage assignment = CoordinatorMessage.getDefaultInstance();

      // when
      var send = api.grpc.call("distric.v1.Ingest", "Send", support, receipt, List.of(message));
      var work =
          api.grpc.call(
              "distric.v1.Workers", "Connect", support, assignment, List.<WorkerMessage>of());
      tcp.send(1, FrameClient.MESSAGES, "x-api-key: " + support, "{}");

      // then
      assertEquals(GrpcStatus.PERMISSION_DENIED, send.end().status());
      assertEquals(GrpcStatus.UNAUTHENTICATED, work.end().status());
      assertEquals(4, tcp.read().status() / 100);
    }
  }

  @Test
  void shouldHideDataInALoginWithTheKey() throws Exception {
    // given
    Tab tab = new Tab();

    // when
    tab.logIn(api.node, support);

    // then
    assertEquals(
        HIDDEN, tab.json(api.node, "/api/v1/instances/" + api.id("DONE")).getString("output"));
  }

  @Test
  void shouldRefuseTheOptionForRolesThatGetData() {
    for (String role : List.of("client", "author", "approver", "data", "worker", "admin")) {
      String refusal = api.run(1, api.admin, "token create x --hide-data --role viewer," + role);

      assertTrue(refusal.contains("only the roles viewer and operator work without data"), refusal);
    }
    String body =
        "{\"client\": \"x\", \"roles\": [\"viewer\"], \"scope\": {\"hide_data\": \"yes\"}}";
    assertEquals(
        "'hide_data' must be true or false",
        LocalNode.object(api.call(api.admin, "POST /tokens " + body)).getString("detail"));
  }

  @Test
  void shouldSayOnTheCommandLineThatDataIsHidden() {
    for (String command :
        List.of(
            "instance show " + api.id("OPEN"),
            "instance show " + api.id("FAILED"),
            "instance why " + api.id("FAILED"),
            "instance list --with-state",
            "task show " + api.id("TASK"),
            "task why " + api.id("TASK"),
            "dead-letter list")) {
      String printed = api.run(0, support, command);

      assertTrue(printed.contains("hidden") && !printed.contains(MARK), command + ": " + printed);
    }
    assertTrue(api.run(0, support, "token whoami").contains("hide_data"));
    assertTrue(api.run(6, support, "message list").contains("needs the right to read data"));
  }
}
