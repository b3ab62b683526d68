package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Allow;
import io.distric.dsl.ast.OptionWord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the clause {@code allow} of a workflow, in all forms of the language. */
public record AllowReader(ReadContext context) {

  private static final Set<String> KEYS = OptionWord.words(OptionWord.Place.ALLOW);

  /** The clause, and its key {@code read}, which {@link Allow} does not contain. */
  public record Allowed(Allow allow, Optional<List<String>> readers) {

    /** A workflow without the clause. */
    public static final Allowed NONE = new Allowed(Allow.ANYONE, Optional.empty());
  }

  /** Reads the map after the keyword. */
  public Allowed allow(Node node) {
    return CheckedMap.of(node, "allow", KEYS, context)
        .map(map -> allowed(map, node))
        .orElse(Allowed.NONE);
  }

  private Allowed allowed(CheckedMap map, Node node) {
    Allow allow = new Allow(roles(map, "start"), roles(map, "signal"), node.span());
    return new Allowed(allow.restricts() ? allow : Allow.ANYONE, roles(map, "read"));
  }

  private Optional<List<String>> roles(CheckedMap map, String key) {
    return map.get(key).map(roles -> context.names(roles, key));
  }
}
