package io.distric.message;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WindowDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields that the rules of a catalog can remove or replace. They do not depend on which rules
 * match, which can differ between two copies of a message. Immutable.
 */
public final class RemovableFields {

  /** Stands for the rules without a schema, and those on a {@code message}, which can overlap. */
  private static final String ANY = "";

  private final Set<List<String>> paths = new HashSet<>();
  private final Map<String, OmittedFields> bySchema = new TreeMap<>();
  private final OmittedFields ofAny;
  private final long fingerprint;

  /** Hashes the body of one message. */
  @FunctionalInterface
  public interface Body {
    long hash(@Nullable OmittedFields omitted);
  }

  public RemovableFields(Model model) {
    Map<String, List<List<String>>> own = new TreeMap<>();
    List<List<String>> qualified = new ArrayList<>();
    List<String> messages =
        model.schemas().stream().filter(Schema::isMessage).map(Schema::name).toList();
    for (Rule rule : model.rules()) {
      if (rule.enabled() && !rule.shadow()) {
        String schema = rule.on().filter(it -> !messages.contains(it)).orElse(ANY);
        for (List<String> path :
            rule.effects().stream().flatMap(RemovableFields::changed).toList()) {
          paths.add(path);
          own.computeIfAbsent(schema, _ -> new ArrayList<>()).add(path);
          qualified.add(Stream.concat(Stream.of(schema), path.stream()).toList());
        }
      }
    }
    List<List<String>> common = own.getOrDefault(ANY, List.of());
    own.forEach(
        (schema, all) ->
            bySchema.put(
                schema, OmittedFields.of(Stream.concat(common.stream(), all.stream()).toList())));
    this.ofAny = OmittedFields.of(common);
    this.fingerprint = OmittedFields.of(qualified).fingerprint();
  }

  private static Stream<List<String>> changed(Effect effect) {
    if (effect instanceof Effect.SetField set) {
      return Stream.of(SubjectFields.names(set.path()));
    }
    return effect instanceof Effect.RemoveField remove
        ? Stream.of(SubjectFields.names(remove.path()))
        : Stream.empty();
  }

  public boolean isEmpty() {
    return paths.isEmpty();
  }

  /** Returns the fields of all schemas, except those that a window of the model stores. */
  public OmittedFields notStoredByWindows(Model model) {
    Set<List<String>> rest = new HashSet<>(paths);
    Set<List<String>> read = new HashSet<>();
    if (!rest.isEmpty()) {
      WindowDefinition.all(model).stream()
          .flatMap(RemovableFields::stored)
          .flatMap(expression -> ReadPaths.of(expression).stream())
          .forEach(path -> read.add(SubjectFields.names(path)));
    }
    rest.removeAll(read);
    return OmittedFields.of(rest, read);
  }

  private static Stream<Expr> stored(WindowDefinition window) {
    return Stream.concat(
        Stream.concat(window.keys().stream(), window.time().stream()),
        window.inputs().stream().map(WindowDefinition.Input::value));
  }

  /**
   * Returns the hash that a partition compares and stores. A message with a known id is hashed in
   * the same way as the first copy.
   *
   * @param lostValues whether the rules have removed or replaced a value of this copy
   */
  public long hash(
      Body body, @Nullable String schema, boolean lostValues, @Nullable FirstCopy first) {
    OmittedFields omitted = schema == null ? ofAny : bySchema.getOrDefault(schema, ofAny);
    if (first != null
        && PartialHash.areComparable(first.bodyHash(), PartialHash.of(fingerprint, 0))) {
      // The first copy can have had another schema.
      boolean repeats =
          bySchema.values().stream().anyMatch(it -> partial(body, it) == first.bodyHash());
      return repeats ? first.bodyHash() : partial(body, omitted);
    }
    if (!lostValues || (first != null && first.isWhole())) {
      return body.hash(null);
    }
    // A whole hash can have the mark of a partial one by chance.
    return first != null && first.bodyHash() == body.hash(null)
        ? first.bodyHash()
        : partial(body, omitted);
  }

  private long partial(Body body, OmittedFields omitted) {
    return PartialHash.of(fingerprint, body.hash(omitted));
  }
}
