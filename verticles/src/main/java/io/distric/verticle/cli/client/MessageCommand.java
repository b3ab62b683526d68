package io.distric.verticle.cli.client;

import io.distric.dsl.source.TextFiles;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric message send|batch|tail}. */
@Command(description = "Sends one message or a batch, or prints events as they happen.")
public final class MessageCommand implements CliCommand {

  enum Verb {
    send,
    batch,
    tail
  }

  @Mixin private final NodeOption node = new NodeOption();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.send;

  @Parameters(index = "1", arity = "0..1", paramLabel = "JSON")
  private @Nullable String text;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "File to read; -: standard input.")
  private @Nullable Path file;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description =
          "Content type, such as image/png or 'application/x-protobuf; messageType=shop.v1.Order'"
              + " (only send). Default: application/json.")
  private String type = "application/json";

  @Option(names = "--wait", description = "Wait for the results (only send).")
  private boolean wait;

  @Option(
      names = "--from",
      description =
          "Where to begin: now, start (the oldest stored event), or the cursor of an event, to"
              + " continue after it (only tail). Default: now.")
  private String from = "now";

  @Option(
      names = "--message",
      paramLabel = "ID",
      description = "Only events of this message (only tail).")
  private @Nullable String message;

  @Option(
      names = "--workflow",
      paramLabel = "ID",
      description = "Only events of this workflow (only tail).")
  private @Nullable String workflow;

  @Option(
      names = "--instance",
      paramLabel = "ID",
      description = "Only events of this workflow instance (only tail).")
  private @Nullable String instance;

  @Option(names = "--count", description = "End after this number of events (only tail).")
  private long count = Long.MAX_VALUE;

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (count < 1) {
      throw CliException.usage("--count must be 1 or more");
    }
    NodeClient client = node.client();
    return switch (verb) {
      case send -> {
        send(terminal, client, type, wait ? "?wait=result" : "");
        yield ExitCode.OK;
      }
      case batch ->
          isAccepted(send(terminal, client, batchType(), "")) ? ExitCode.OK : ExitCode.FAILED;
      case tail -> new StreamTail(terminal).run(client, subscription(), count);
    };
  }

  private String send(Terminal terminal, NodeClient client, String contentType, String query)
      throws Exception {
    String answer = client.post("/api/v1/messages" + query, contentType, body(terminal)).body();
    terminal.print(answer.stripTrailing());
    return answer;
  }

  /** Returns true if the node accepted all messages of a batch. */
  private static boolean isAccepted(String answer) {
    Stream<?> receipts =
        answer.startsWith("[")
            ? new JsonArray(answer).stream()
            : answer.lines().filter(line -> !line.isBlank()).map(JsonObject::new);
    return receipts.noneMatch(
        receipt -> receipt instanceof JsonObject object && object.containsKey("error"));
  }

  private String batchType() {
    boolean array = file != null && file.toString().endsWith(".json");
    return array ? "application/json" : "application/x-ndjson";
  }

  private byte[] body(Terminal terminal) throws IOException, CliException {
    if (file != null && !file.toString().equals("-")) {
      return utf8(Files.readAllBytes(file), file.toString());
    }
    if (text != null) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    if (file == null && verb == Verb.send) {
      throw CliException.usage(
          "give the message: distric message send JSON, or distric message send -f FILE");
    }
    return utf8(terminal.in().readAllBytes(), "standard input");
  }

  /** Converts UTF-16, which PowerShell writes. The node reports other faults for each message. */
  private static byte[] utf8(byte[] bytes, String name) throws IOException {
    int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
    return mark == 0xFEFF || mark == 0xFFFE
        ? TextFiles.decode(bytes, name).getBytes(StandardCharsets.UTF_8)
        : bytes;
  }

  private JsonObject subscription() {
    JsonObject filter = new JsonObject();
    put(filter, "message_id", message);
    put(filter, "workflow_id", workflow);
    put(filter, "workflow_instance_id", instance);
    return StreamTail.subscription("tail", filter, from);
  }

  private static void put(JsonObject filter, String key, @Nullable String value) {
    if (value != null) {
      filter.put(key, value);
    }
  }
}
