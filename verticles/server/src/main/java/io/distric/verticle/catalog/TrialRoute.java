package io.distric.verticle.catalog;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.codec.JsonText;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.verticle.authoring.AssumedSender;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Routes;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The route that shows what a message would do, without doing it. */
public final class TrialRoute implements Routes {

  /** Space in the body for rules, besides the message. */
  private static final int RULES_BYTES_MAX = 1 << 20;

  private static final Set<String> KEYS =
      Set.of(
          "message",
          "type",
          "endpoint",
          "roles",
          "from_workflow",
          "now",
          "explain",
          "rules",
          "format",
          "alone");
  private static final Set<Role> AUTHORS = Set.of(Role.AUTHOR, Role.ADMIN);

  private final MessageTrials trials;
  private final int bodyBytesMax;
  private final BlockingReads threads;

  TrialRoute(MessageTrials trials, int messageBytesMax, BlockingReads threads) {
    this.trials = trials;
    this.bodyBytesMax = messageBytesMax + RULES_BYTES_MAX;
    this.threads = threads;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on(
        "tryMessage",
        call -> JsonBody.read(call, bodyBytesMax, KEYS, threads, body -> run(call.client(), body)));
  }

  private JsonText run(Client client, JsonBody body) {
    if (!(value(body, "message") instanceof Value.Fields message)) {
      throw RefusedException.badParameter("the body needs \"message\", a JSON object", "message");
    }
    String explain = choice(body, "explain", List.of("brief", "all", "none"));
    String type = value(body, "type") == null ? null : body.text("type");
    MessageTrial trial =
        trials.run(
            new MessageTrials.Request(
                Json.write(message),
                type,
                sender(body),
                now(body),
                rules(client, body),
                !explain.equals("none")));
    return new TrialJson(trial).write(message, explain.equals("all"));
  }

  private static AssumedSender sender(JsonBody body) {
    return new AssumedSender(
        value(body, "endpoint") == null ? null : body.text("endpoint"),
        roles(body),
        flag(body, "from_workflow"));
  }

  private static List<String> roles(JsonBody body) {
    Value roles = value(body, "roles");
    if (roles == null) {
      return List.of();
    }
    if (roles instanceof Value.Items(var items)
        && items.stream().allMatch(Value.Text.class::isInstance)) {
      return items.stream().map(role -> ((Value.Text) role).value()).toList();
    }
    throw RefusedException.badParameter("\"roles\" must be a list of texts", "roles");
  }

  private static boolean flag(JsonBody body, String key) {
    Value flag = value(body, key);
    if (flag != null && !(flag instanceof Value.Bool)) {
      throw RefusedException.badParameter("\"" + key + "\" must be true or false", key);
    }
    return Value.Bool.of(true).equals(flag);
  }

  private static OptionalLong now(JsonBody body) {
    if (value(body, "now") == null) {
      return OptionalLong.empty();
    }
    try {
      OffsetDateTime now = OffsetDateTime.parse(body.text("now"));
      if (now.getYear() >= 1970 && now.getYear() <= 9000) {
        return OptionalLong.of(now.toInstant().toEpochMilli());
      }
    } catch (DateTimeParseException e) {
      // Refused below, like a time outside the range.
    }
    throw RefusedException.badParameter(
        "\"now\" must be a time in the years 1970 to 9000 with its offset, such as"
            + " 2026-01-31T08:00:00+01:00",
        "now");
  }

  private static MessageTrials.@Nullable Rules rules(Client client, JsonBody body) {
    String format = format(body);
    boolean isAlone = flag(body, "alone");
    if (value(body, "rules") == null && !isAlone) {
      return null;
    }
    // Only authors are trusted with the work that compiling and evaluating new rules can cause.
    RefusedException.ifPresent(client.refusal(AUTHORS));
    return new MessageTrials.Rules(new SourceText("rules." + format, body.text("rules")), isAlone);
  }

  /** Returns the format of the rules in a body, as the extension of a file. */
  public static String format(JsonBody body) {
    return choice(body, "format", List.of("distric", "yaml", "json"));
  }

  /** Returns one of some words. The first one is the default. */
  private static String choice(JsonBody body, String key, List<String> words) {
    String word = value(body, key) == null ? words.getFirst() : body.text(key);
    if (!words.contains(word)) {
      throw RefusedException.badParameter(
          "\"%s\" must be one of %s".formatted(key, String.join(", ", words)), key);
    }
    return word;
  }

  /** Returns null if a key is missing or null. */
  private static @Nullable Value value(JsonBody body, String key) {
    Value value = body.fields().fields().get(key);
    return value instanceof Value.Null ? null : value;
  }
}
