package io.distric.verticle.facts;

import io.distric.catalog.ActiveCatalog;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.WindowPlan;
import io.distric.dsl.match.WindowRequest;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowShape;
import io.distric.facts.WindowCommand;
import io.distric.facts.WindowCommand.PastMessage;
import io.distric.verticle.refusal.RefusedException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns the messages of one part of a fill into hashed keys and values. It runs no rule. Confined
 * to one thread.
 */
final class FillMessages {

  private static final Set<String> KEYS =
      Set.of("message", "time", "received_at", "type", "client", "roles", "lost");
  private static final Instant TIME_MAX = Instant.parse("9999-12-31T23:59:59Z");
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}_]+");

  private final ActiveCatalog catalog;
  private final WindowShape window;
  private final WindowHasher hasher;
  private final boolean strict;
  private final boolean needsSender;
  private final MessageView view;

  /** The words of the window's expressions, which include the names of the fields that it reads. */
  private final List<String> words;

  private final List<PastMessage> messages = new ArrayList<>();
  private int position;
  private int stored;
  private int withoutKey;
  private int invalid;

  /**
   * Creates an empty part.
   *
   * @param strict whether the node refuses messages that violate their schema
   */
  FillMessages(ActiveCatalog catalog, WindowShape window, WindowHasher hasher, boolean strict) {
    this.catalog = catalog;
    this.window = window;
    this.hasher = hasher;
    this.strict = strict;
    this.view = catalog.matcher().newView();
    WindowDefinition definition =
        WindowDefinition.all(catalog.model()).stream()
            .filter(it -> it.name().equals(window.name()))
            .findFirst()
            .orElseThrow();
    this.words =
        definition.identity().values().stream().flatMap(BETWEEN_WORDS::splitAsStream).toList();
    this.needsSender = definition.readsSender();
  }

  /** Adds an element of the list {@code messages} of a request. */
  void add(Value element) {
    position++;
    if (!(element instanceof Value.Fields entry)
        || !(Paths.field(entry, "message") instanceof Value.Fields message)) {
      throw refused("must be an object with an object \"message\"");
    }
    for (String key : entry.fields().keySet()) {
      if (!KEYS.contains(key)) {
        throw refused("has the unknown key '" + key + "'; " + Suggestion.hint(key, KEYS));
      }
    }
    long time = time(entry, "time").orElseThrow(() -> refused("needs \"time\""));
    long receivedAt = time(entry, "received_at").orElse(WindowCommand.NOT_RECEIVED);
    stored += receivedAt == WindowCommand.NOT_RECEIVED ? 0 : 1;
    List<String> lost = texts(entry, "lost");
    lost.forEach(this::refuseIfRead);
    read(entry, Json.write(message), time);
    view.excuse(lost);
    WindowPlan plan = catalog.matcher().windows();
    WindowRequest request = plan.request(view, hasher);
    if (violates(lost)) {
      invalid++;
      // A stored message was accepted, so it counts unless it violates a declaration "message".
      if (strict && receivedAt == WindowCommand.NOT_RECEIVED) {
        return;
      }
    }
    withoutKey += plan.withoutKey(view, request).contains(window.name()) ? 1 : 0;
    for (WindowAccess access : request.accesses()) {
      if (access.counts() && access.window().id() == window.id()) {
        messages.add(new PastMessage(access, time, receivedAt));
      }
    }
  }

  WindowCommand.FillPart command(String fill, int number) {
    return new WindowCommand.FillPart(
        window.id(),
        fill,
        number,
        messages,
        new WindowCommand.Sent(position, stored, withoutKey, invalid));
  }

  private void read(Value.Fields entry, byte[] json, long time) {
    try {
      view.readData(json, 0, json.length, time, text(entry, "type"));
    } catch (MalformedMessage malformed) {
      throw refused("cannot be read: " + malformed.getMessage());
    }
    String client = text(entry, "client");
    if (client == null && needsSender) {
      throw refused(
          ("has no sender, but window '%s' asks about it; add \"client\" and \"roles\", or give"
                  + " 'distric window fill' one of --endpoint, --roles and --from-workflow")
              .formatted(window.name()));
    }
    Sender sender = client == null ? Sender.UNKNOWN : new Sender(client, texts(entry, "roles"));
    view.setSender(EndpointSettings.withDeclaredRoles(sender, catalog.model()));
  }

  /** Fields that rules have removed or overwritten are no fault of the message. */
  private boolean violates(List<String> lost) {
    return view.violations().stream().anyMatch(violation -> !violation.isWithin(lost));
  }

  private void refuseIfRead(String pointer) {
    if (BETWEEN_WORDS.splitAsStream(pointer).allMatch(it -> it.isEmpty() || words.contains(it))) {
      throw refused(
          ("lacks the original value of %s, which a rule removed or overwrote and window '%s'"
                  + " reads; fill the window from a file with the original messages")
              .formatted(pointer, window.name()));
    }
  }

  private Optional<Long> time(Value.Fields entry, String key) {
    String text = text(entry, key);
    Optional<Long> time = Optional.ofNullable(text).flatMap(FillMessages::millis);
    if (text != null && time.isEmpty()) {
      throw refused("needs a time such as 2026-01-15T12:00:00Z in \"" + key + "\"");
    }
    return time;
  }

  /** Reads a time from 1970 to 9999. */
  private static Optional<Long> millis(String text) {
    return Times.instant(text)
        .filter(it -> !it.isBefore(Instant.EPOCH))
        .filter(it -> !it.isAfter(TIME_MAX))
        .map(Instant::toEpochMilli);
  }

  private @Nullable String text(Value.Fields entry, String key) {
    Value value = Paths.field(entry, key);
    return value instanceof Value.Missing || value instanceof Value.Null ? null : text(value, key);
  }

  private String text(Value value, String key) {
    if (value instanceof Value.Text(String text)) {
      return text;
    }
    throw refused("needs text in \"" + key + "\"");
  }

  private List<String> texts(Value.Fields entry, String key) {
    Value value = Paths.field(entry, key);
    if (value instanceof Value.Items(List<Value> items)) {
      return items.stream().map(item -> text(item, key)).toList();
    }
    if (value instanceof Value.Missing) {
      return List.of();
    }
    throw refused("needs a list of texts in \"" + key + "\"");
  }

  private RefusedException refused(String fault) {
    return RefusedException.badParameter(
        "element " + position + " of \"messages\" " + fault, "messages");
  }
}
