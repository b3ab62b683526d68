package io.distric.dsl.ast;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Another name for {@link CommentPlaces}, for programs that were compiled against it.
 *
 * @deprecated use {@link CommentPlaces}
 */
@Deprecated
public final class Clauses {

  private Clauses() {}

  public static SequencedSet<String> of(Schema schema) {
    return CommentPlaces.of(schema);
  }

  public static SequencedSet<String> of(Rule rule) {
    return CommentPlaces.of(rule);
  }

  public static SequencedSet<String> of(Chain chain) {
    return CommentPlaces.of(chain);
  }

  public static SequencedSet<String> of(Workflow workflow) {
    return CommentPlaces.of(workflow);
  }

  public static SequencedSet<String> of(Test test) {
    return CommentPlaces.of(test);
  }

  public static SequencedSet<String> self() {
    return new LinkedHashSet<>(List.of(Comments.SELF));
  }

  public static Comments place(Map<String, List<String>> found, SequencedSet<String> places) {
    return CommentPlaces.place(found, places);
  }

  public static List<String> joined(List<String> first, List<String> second) {
    return CommentPlaces.joined(first, second);
  }
}
