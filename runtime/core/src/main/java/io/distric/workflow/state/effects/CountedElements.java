package io.distric.workflow.state.effects;

import io.distric.workflow.state.collections.SortedTree;
import java.util.List;
import java.util.Objects;

/**
 * The elements of lists whose effects an {@link EffectRecord} only counts. A retry compares a new
 * list with them. The values of {@code clock()} in a counted run are kept in the same way. A change
 * takes logarithmic time. Immutable.
 */
public final class CountedElements {

  public static final CountedElements NONE = new CountedElements(new SortedTree<>(), 0);

  // Estimated memory of a loop without its elements, and of an element without its JSON.
  private static final long LOOP_BYTES = 70;
  private static final long ELEMENT_BYTES = 130;

  private final SortedTree<Long, SortedTree<String, Element>> byLoop;
  private final long bytes;

  /**
   * One element.
   *
   * @param loop a hash of the place of its {@code foreach}
   * @param label see {@link RunPlace#label}
   */
  public record Element(long loop, String label, byte[] json) {}

  private CountedElements(SortedTree<Long, SortedTree<String, Element>> byLoop, long bytes) {
    this.byLoop = byLoop;
    this.bytes = bytes;
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    return bytes;
  }

  /** Returns the elements of one loop. */
  public List<Element> of(long loop) {
    SortedTree<String, Element> elements = byLoop.get(loop);
    return elements == null ? List.of() : elements.values();
  }

  public List<Element> list() {
    return byLoop.values().stream().flatMap(elements -> elements.values().stream()).toList();
  }

  /** Adds elements. Each replaces the one with its label. */
  public CountedElements with(List<Element> elements) {
    CountedElements all = this;
    for (Element element : elements) {
      all = all.with(element);
    }
    return all;
  }

  private CountedElements with(Element element) {
    SortedTree<String, Element> others =
        Objects.requireNonNullElseGet(byLoop.get(element.loop), SortedTree::new);
    Element old = others.get(element.label);
    long more = element.json.length + (old == null ? ELEMENT_BYTES : -old.json.length);
    return new CountedElements(
        byLoop.with(element.loop, others.with(element.label, element)),
        bytes + more + (others.isEmpty() ? LOOP_BYTES : 0));
  }
}
