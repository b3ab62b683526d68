package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.read.yaml.InvisibleCharacters;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A map with a fixed set of keys. Reports unknown keys and suggests similar ones. */
public final class CheckedMap {

  private final Node.Fields node;
  private final ReadContext context;

  /**
   * Members with known keys. A list, because searching a few members is faster than building a hash
   * table.
   */
  private final List<Node.Member> known = new ArrayList<>();

  /** Keys that were probably misspelt. They are not reported again as missing. */
  private final List<String> mistyped = new ArrayList<>();

  private CheckedMap(Node.Fields node, ReadContext context) {
    this.node = node;
    this.context = context;
  }

  /** Checks the keys of a map. Reports a node that is not a map, and returns empty. */
  public static Optional<CheckedMap> of(
      Node node, String what, Set<String> keys, ReadContext context) {
    if (node instanceof Node.Fields fields) {
      return Optional.of(check(fields, what, keys, context));
    }
    context.wrongShape(node, what, "a map with " + some(keys));
    return Optional.empty();
  }

  /** Checks the keys of a map. */
  public static CheckedMap check(
      Node.Fields fields, String what, Set<String> keys, ReadContext context) {
    CheckedMap map = new CheckedMap(fields, context);
    for (Node.Member member : fields.members()) {
      if (context.takeComment(member)) {
        continue;
      }
      if (keys.contains(member.key())) {
        map.known.add(member);
      } else {
        Suggestion.nearest(member.key(), keys).ifPresent(map.mistyped::add);
        context.error(
            DiagnosticCode.UNKNOWN_KEY,
            member.keySpan(),
            member.value().pointer(),
            what + " has no key '" + member.key() + "'",
            hint(member.key(), keys));
      }
    }
    return map;
  }

  private static String hint(String key, Set<String> keys) {
    // In a YAML map in braces, a comma in a value without quotes begins the next key.
    if (key.endsWith(")")) {
      return "put the whole value in quotes, because it has a comma: \"exponential(1s, 1m)\"";
    }

    if (key.equals("on_timeout") && keys.contains("until")) {
      return "in 'steps', write on timeout { … } behind the wait; in the graph form, write"
          + " optional: true";
    }
    return InvisibleCharacters.hint(key, keys);
  }

  private static String some(Set<String> keys) {
    String some = String.join(", ", keys.stream().limit(4).toList());
    return keys.size() <= 4 ? some : some + " …";
  }

  /** Opens a map without checking its keys, to find out which kind of declaration it is. */
  static CheckedMap open(Node.Fields fields, ReadContext context) {
    CheckedMap map = new CheckedMap(fields, context);
    map.known.addAll(fields.members());
    return map;
  }

  Node.Fields node() {
    return node;
  }

  public Optional<Node> get(String key) {
    for (Node.Member member : known) {
      if (member.key().equals(key)) {
        return Optional.of(member.value());
      }
    }
    return Optional.empty();
  }

  /** The map in an optional key. Reports a value that is not a map, and returns empty. */
  Optional<CheckedMap> map(String key, Set<String> keys) {
    return get(key).flatMap(n -> of(n, key, keys, context));
  }

  public boolean has(String key) {
    return get(key).isPresent();
  }

  /** The text of an optional key; empty if the key is missing. */
  String text(String key) {
    return get(key).map(n -> context.text(n, key)).orElse("");
  }

  /** The name in an optional key; empty if the key is missing. */
  String name(String key) {
    return get(key).map(n -> context.name(n, key)).orElse("");
  }

  /** The names in an optional key. */
  public List<String> names(String key) {
    return get(key).map(n -> context.names(n, key)).orElse(List.of());
  }

  /** Whether an optional key is {@code true}. */
  public boolean isTrue(String key) {
    return get(key).map(n -> context.bool(n, key)).orElse(false);
  }

  /** The duration in an optional key; empty if the key is missing or {@link #computed}. */
  public Optional<Duration> literalDuration(String key) {
    return get(key).filter(n -> !isComputed(n)).map(n -> context.duration(n, key));
  }

  /** Reads a literal duration that can be zero. */
  public Optional<Duration> pause(String key) {
    return get(key)
        .filter(CheckedMap::isZero)
        .map(_ -> Duration.ZERO)
        .or(() -> literalDuration(key));
  }

  private static boolean isZero(Node node) {
    return switch (node) {
      case Node.Written(Expr.Literal(Value.Length(var length), _), _) -> length.isZero();
      case Node.Scalar(Value.Text(var text), _, _) ->
          Times.length(text).filter(Duration::isZero).isPresent();
      default -> false;
    };
  }

  /** The expression in an optional key for a duration; empty if the key has a literal. */
  public Optional<Expr> computed(String key) {
    return get(key).filter(CheckedMap::isComputed).map(new ParameterReader(context)::value);
  }

  private static boolean isComputed(Node node) {
    return switch (node) {
      case Node.Written written -> !(written.expr() instanceof Expr.Literal);
      case Node.Fields fields ->
          fields.members().stream().anyMatch(it -> List.of("ref", "expr").contains(it.key()));
      case Node.Scalar _, Node.Items _ -> false;
    };
  }

  /** An integer that is at least 1. */
  public Optional<Integer> count(String key) {
    return get(key).map(n -> context.integer(n, key, 1, Integer.MAX_VALUE));
  }

  /** The value of a required key. Reports an error if the key is missing. */
  Optional<Node> require(String key, String what) {
    Optional<Node> value = get(key);
    if (value.isEmpty() && !mistyped.contains(key)) {
      context.error(
          DiagnosticCode.MISSING_KEY,
          node,
          what + " needs the key '" + key + "'",
          "add " + key + ":");
    }
    return value;
  }

  /** The name in a required key. Reports an error if the key is missing. */
  String requiredName(String key, String what) {
    return require(key, what).map(n -> context.name(n, key)).orElse("");
  }

  /** Finds which of several keys is present. Reports an error if there are two. */
  Optional<String> oneOf(List<String> keys, String what) {
    Optional<String> found = Optional.empty();
    for (String key : keys) {
      if (!has(key)) {
        continue;
      }
      if (found.isPresent()) {
        context.error(
            DiagnosticCode.CONFLICTING_KEYS,
            get(key).orElse(node),
            what + " has both " + found.get() + " and " + key,
            "keep one of them");
        break;
      }
      found = Optional.of(key);
    }
    return found;
  }
}
