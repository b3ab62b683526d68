package io.distric.verticle.cli.evaluate;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.verticle.authoring.Replay;
import io.distric.verticle.authoring.StoredPeriod;
import io.distric.verticle.cli.author.OfflineModel;
import io.distric.verticle.cli.session.CliException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a line of a file as a message with its time, type and sender. The line is the message
 * itself, or a line of {@code message export}. Confined to one thread.
 */
final class MessageFormat {

  private static final String VERSION = "catalog_version";
  private static final List<String> EXPORT_FIELDS =
      List.of("message", "received_at", "store", "sequence", VERSION);

  private final FactOptions options;
  private final @Nullable String type;
  private final Sender sender;
  private final Model model;
  private final long now;
  private final long version;

  /** Checks a message before its time is read. */
  private final MessageView check;

  /**
   * A message of a file.
   *
   * @param exported whether the line is from {@code message export}
   * @param sequence its position in the order in which the windows of a node counted, or 0
   */
  record Message(Replay.Input input, boolean exported, long sequence) {}

  /**
   * Creates the format that the options describe.
   *
   * @param version the catalog version of the old rules of a replay; otherwise -1
   */
  MessageFormat(OfflineModel loaded, StampOption stamp, FactOptions options, long version)
      throws CliException {
    this.options = options;
    this.type = stamp.type();
    this.model = loaded.model();
    this.sender = stamp.sender(model);
    this.now = stamp.now();
    this.version = version;
    this.check = loaded.compiler().compile(Model.EMPTY, 1).newView();
  }

  /** Whether a line has a time of its own. */
  boolean hasTime(byte[] line) {
    return options.hasTimeField() || envelope(line) != null;
  }

  /**
   * Reads a line. Without {@code --time-field}, it does not check a plain message.
   *
   * @param number 0 for a single message that is not a line of a file
   */
  Message read(long number, byte[] line) throws MalformedMessage {
    Value envelope = envelope(line);
    if (envelope != null) {
      return exported(line, envelope);
    }
    long time = options.hasTimeField() ? time(line) : now;
    return new Message(
        new Replay.Input(
            number == 0 ? "the given message" : "line " + number,
            line,
            type,
            sender,
            time,
            time,
            List.of(),
            Facts.NONE.windows(),
            -1,
            null),
        false,
        0);
  }

  /** Returns the sender of a message. An endpoint has the roles that the files declare. */
  Sender sender(Replay.Input input) {
    return EndpointSettings.withDeclaredRoles(input.sender(), model);
  }

  /** Refuses a message that a node would refuse before it looks at the rules. */
  void check(Message message) throws MalformedMessage {
    if (!message.exported()) {
      check.readJson(message.input().json(), 0, message.input().json().length, now, null);
    }
  }

  private long time(byte[] message) throws MalformedMessage {
    check.readData(message, 0, message.length, now, null);
    return options.time(message, message.length);
  }

  /** Returns the fields of an exported line; null for other lines. */
  static @Nullable Value envelope(byte[] line) {
    // Most lines are recognised here, without being parsed.
    if (!new String(line, StandardCharsets.ISO_8859_1).contains(VERSION)) {
      return null;
    }
    try {
      return Json.parse(line, 0, line.length, Json.TRUSTED_DEPTH_MAX) instanceof Value.Fields all
              && all.fields().keySet().containsAll(EXPORT_FIELDS)
          ? all
          : null;
    } catch (MalformedJson reportedLater) {
      return null;
    }
  }

  private Message exported(byte[] line, Value envelope) throws MalformedMessage {
    Replay.Input stored = stored(line);
    if (options.hasTimeField() && !options.isTimeOfExport()) {
      return new Message(stored.at(time(stored.json())), true, 0);
    }
    long sequence =
        Paths.field(envelope, "sequence") instanceof Value.Num(var it) ? it.longValue() : 0;
    return new Message(stored, true, sequence);
  }

  private Replay.Input stored(byte[] line) throws MalformedMessage {
    try {
      return StoredPeriod.input(new String(line, StandardCharsets.UTF_8), version);
    } catch (RuntimeException edited) {
      throw new MalformedMessage(
          MalformedMessage.Kind.WRONG_TYPE,
          "the line is from 'message export', but a field is missing or wrong: "
              + edited.getMessage(),
          0,
          "");
    }
  }
}
