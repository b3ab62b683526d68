package io.distric.workflow.state.effects;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Parts of variables, as they were in the run that made an {@link Effect}. Immutable.
 *
 * @param parts a part comes after the shorter paths that contain it, and overrides them
 */
public record KeptValues(List<Part> parts) {

  public static final KeptValues NONE = new KeptValues(List.of());

  /** No value is known any more. */
  public static final KeptValues LOST = new KeptValues(List.of(new Part(List.of(), Form.LOST)));

  private static final long OVERHEAD = 60;

  /** The forms of a part. The ordinals are stored: only append constants. */
  public enum Form {
    /** The bytes are JSON. */
    JSON,
    /** The bytes are a typed value, such as a duration or a missing value. */
    TYPED,
    /** The value is too large for a copy. An outer instance has it until it runs again. */
    SHARED,
    /** The value is no longer known. */
    LOST
  }

  /**
   * One part.
   *
   * @param path a variable and fields in it, such as {@code charge.result.id}; empty: everything
   */
  public record Part(List<String> path, Form form, byte[] bytes) {

    /** Creates a part without a copy. */
    public Part(List<String> path, Form form) {
      this(path, form, new byte[0]);
    }

    /** Returns whether the value at another path is this one, or lies inside it. */
    public boolean contains(List<String> other) {
      return other.size() >= path.size() && other.subList(0, path.size()).equals(path);
    }

    public boolean hasCopy() {
      return form == Form.JSON || form == Form.TYPED;
    }
  }

  public KeptValues {
    parts = List.copyOf(parts);
  }

  /** Returns whether a part says what the value at a path was, or that it is lost. */
  public boolean covers(List<String> path) {
    return parts.stream().anyMatch(part -> part.form != Form.SHARED && part.contains(path));
  }

  /** Returns whether the value at a path, or a value inside it, is lost. */
  public boolean lacks(List<String> path) {
    Part wanted = new Part(path, Form.LOST);
    Form innermost = Form.SHARED;
    for (Part part : parts) {
      if (part.form == Form.LOST && wanted.contains(part.path)) {
        return true;
      }
      innermost = part.form != Form.SHARED && part.contains(path) ? part.form : innermost;
    }
    return innermost == Form.LOST;
  }

  /** Adds a part, unless its path is covered: the earlier part is the older value. */
  public KeptValues with(Part part) {
    if (covers(part.path)) {
      return this;
    }
    List<Part> all = new ArrayList<>(without(each -> each.path.equals(part.path)).parts);
    all.add(part);
    all.sort(Comparator.comparingInt(each -> each.path.size()));
    return new KeptValues(all);
  }

  public KeptValues without(Predicate<Part> dropped) {
    return parts.isEmpty()
        ? this
        : new KeptValues(parts.stream().filter(dropped.negate()).toList());
  }

  /** Returns the values after the instances that had the shared ones have run again. */
  KeptValues unshared() {
    return new KeptValues(
        parts.stream()
            .map(part -> part.form == Form.SHARED ? new Part(part.path, Form.LOST) : part)
            .toList());
  }

  /** Returns the estimated memory in bytes. */
  long bytes() {
    long bytes = 0;
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      bytes += OVERHEAD * (1 + part.path.size()) + part.bytes.length;
    }
    return bytes;
  }
}
