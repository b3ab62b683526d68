package io.distric.verticle.erasure;

import io.distric.command.Erasure;
import io.distric.command.Labels;
import io.distric.dsl.value.Value;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.JsonBody;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The request for an erasure. It is never stored, and errors do not quote its value.
 *
 * @param name see {@link Erasure#name}
 */
record ErasureRequest(
    Erasure.Kind kind, String name, String value, boolean cancels, boolean dryRun) {

  /** The keys that the body can have. */
  static final Set<String> KEYS =
      Set.of(
          "label", "business_key", "workflow", "message", "client", "subject", "cancel", "dry_run");

  private static final int NAME_LENGTH_MAX = 256;

  static ErasureRequest read(JsonBody body) {
    Map<String, Value> given = body.fields().fields();
    List<Erasure.Kind> kinds =
        Arrays.stream(Erasure.Kind.values()).filter(it -> given.containsKey(it.word())).toList();
    if (kinds.size() != 1) {
      throw RefusedException.badParameter(
          "the body needs exactly one of \"label\", \"business_key\", \"message\" and \"subject\"",
          "");
    }
    Erasure.Kind kind = kinds.getFirst();
    requireOnlyWith(given, "workflow", Erasure.Kind.BUSINESS_KEY);
    requireOnlyWith(given, "client", Erasure.Kind.MESSAGE);
    String text = body.text(kind.word());
    String name =
        switch (kind) {
          case LABEL -> labelName(text);
          case BUSINESS_KEY -> name(body, "workflow");
          case MESSAGE -> given.containsKey("client") ? name(body, "client") : "";
          case SUBJECT -> "";
        };
    String value = kind == Erasure.Kind.LABEL ? text.substring(name.length() + 1) : text;
    return new ErasureRequest(kind, name, value, flag(given, "cancel"), flag(given, "dry_run"));
  }

  /** Returns whether an order was made for the same request. */
  boolean repeats(ErasureOrder order) {
    Erasure erasure = order.erasure();
    return kind == erasure.kind()
        && name.equals(erasure.name())
        && erasure.hasValue(value)
        && cancels == order.cancels()
        && dryRun == order.dryRun();
  }

  /** Returns the request with another spelling of its value. */
  ErasureRequest with(String spelling) {
    return new ErasureRequest(kind, name, spelling, cancels, dryRun);
  }

  private static void requireOnlyWith(Map<String, Value> given, String key, Erasure.Kind kind) {
    if (given.containsKey(key) && !given.containsKey(kind.word())) {
      throw RefusedException.badParameter(
          "\"%s\" is only possible with \"%s\"; leave it out".formatted(key, kind.word()), key);
    }
  }

  private static String labelName(String pair) {
    try {
      return Labels.parse(List.of(pair)).values().firstKey();
    } catch (IllegalArgumentException _) {
      throw RefusedException.badParameter(
          "\"label\" must have the form NAME:VALUE, such as customer:c-7, with a name and a value"
              + " that a label can have",
          "label");
    }
  }

  private static String name(JsonBody body, String key) {
    String name = body.text(key);
    if (name.length() > NAME_LENGTH_MAX) {
      throw RefusedException.badParameter(
          "\"%s\" can have at most %d characters".formatted(key, NAME_LENGTH_MAX), key);
    }
    return name;
  }

  private static boolean flag(Map<String, Value> given, String key) {
    if (given.getOrDefault(key, new Value.Bool(false)) instanceof Value.Bool(boolean set)) {
      return set;
    }
    throw RefusedException.badParameter("\"" + key + "\" must be true or false", key);
  }
}
