package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.OptionWord.Place;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Sets of keys that keep their order, so that messages are the same on every machine. */
public final class Keys {

  /** Options in the defaults of a workflow. */
  public static final Set<String> OPTIONS = OptionWord.words(Place.DEFAULTS);

  /** Options of an undo task. */
  public static final Set<String> UNDO_OPTIONS = OptionWord.words(Place.UNDO);

  /** Options of a task in a workflow. */
  public static final Set<String> TASK_OPTIONS = OptionWord.words(Place.TASK);

  public static final Set<String> KEY_OPTIONS = OptionWord.words(Place.KEY);
  public static final Set<String> RUN_OPTIONS = OptionWord.words(Place.RUN);

  public static final Set<String> SCHEDULE_OPTIONS = OptionWord.words(Place.SCHEDULE);

  public static final Set<String> CANCEL_OPTIONS = OptionWord.words(Place.CANCEL);
  public static final Set<String> SIGNAL_OPTIONS = OptionWord.words(Place.SIGNAL);

  /** The options of everything that starts a workflow. */
  public static final Set<String> ANY_OPTIONS = OptionWord.words(Place.RUN, Place.SCHEDULE);

  /** Options of a message or a direct start in a test. */
  public static final Set<String> GIVEN_OPTIONS = of("sender", "roles", "refused", "together");

  public static final Set<String> GIVEN_MESSAGE_OPTIONS = joined(GIVEN_OPTIONS, of("id"));
  public static final Set<String> GIVEN_OPERATION_OPTIONS = of("key", "refused", "together");

  public static final Set<String> GIVEN_SIGNAL_OPTIONS = joined(GIVEN_OPTIONS, of("key", "step"));

  /** Options of an expected signal or cancellation. */
  public static final Set<String> SELECTION_OPTIONS = of("key", "labels", "unused");

  public static final Set<String> MOCK_OPTIONS = of("takes", "call", "effect", "lost");
  public static final Set<String> REQUEST_OPTIONS = of("times");

  /** A type that is written as a map has one of these keys. */
  public static final Set<String> TYPE_FORMS = of("type", "fields", "list", "map");

  /** Keys that the catalog adds to rules and workflows. They are accepted and ignored. */
  private static final Set<String> ADDED_BY_CATALOG =
      of("version", "created_at", "updated_at", "origin", "diagnostics");

  private Keys() {}

  /** All keys of a rule or workflow. */
  static Set<String> declaration(
      String catalogKey, Set<String> clauses, Collection<String> others) {
    return joined(of("id", catalogKey, "title"), clauses, others, ADDED_BY_CATALOG);
  }

  public static Set<String> of(String... keys) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(List.of(keys)));
  }

  @SafeVarargs
  public static Set<String> joined(Collection<String>... parts) {
    Set<String> all = new LinkedHashSet<>();
    for (Collection<String> part : parts) {
      all.addAll(part);
    }
    return Collections.unmodifiableSet(all);
  }
}
