package io.distric.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount of memory, such as {@code 64Mi} or {@code 10%} of the maximum heap ({@code -Xmx}).
 *
 * @param nodeBytes the amount in bytes for all namespaces of the node together
 * @param share whether the configuration contains a percentage
 * @param set whether the operator has set it; see {@link StoredLimit}
 * @param scope the namespace that has a part of the amount
 */
public record MemorySize(long nodeBytes, boolean share, boolean set, Scope scope) {

  private static final Pattern SHARE = Pattern.compile("([1-9][0-9]?)%");

  /** Creates an amount that no other namespace shares. */
  public MemorySize(long bytes, boolean share) {
    this(bytes, share, true, Scope.NODE);
  }

  /**
   * Parses a size or a percentage of the heap.
   *
   * @throws IllegalArgumentException if the text is invalid; contains examples
   */
  static MemorySize parse(String text) {
    Matcher share = SHARE.matcher(text);
    if (share.matches()) {
      return new MemorySize(ofHeap(Integer.parseInt(share.group(1))), true);
    }
    try {
      return new MemorySize(ValueParser.number(text), false);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("must be a size such as 64Mi, or from 1% to 99%", e);
    }
  }

  /** Returns a percentage of the maximum heap in bytes. */
  private static long ofHeap(int percent) {
    return Runtime.getRuntime().maxMemory() / 100 * percent;
  }

  /** Returns the part of this amount that a namespace has. */
  MemorySize in(Scope namespace) {
    return new MemorySize(nodeBytes, share, set, namespace);
  }

  /** Returns the same amount as the default of a setting. */
  MemorySize asDefault() {
    return new MemorySize(nodeBytes, share, false, scope);
  }

  /** Returns the current amount in bytes. It changes with the budgets of the namespaces. */
  public long bytes() {
    return scope.memory(nodeBytes);
  }

  /**
   * Returns the current limit for each of several users. They share a percentage of the heap, but
   * each gets the whole limit if it is a size.
   */
  public long each(int users) {
    return scope.memory(share ? nodeBytes / users : nodeBytes);
  }
}
