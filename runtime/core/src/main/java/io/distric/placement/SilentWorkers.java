package io.distric.placement;

import java.util.Set;

/**
 * The workers that get no new tasks from a coordinator, because it receives nothing from them.
 *
 * @param names names of the workers
 */
public record SilentWorkers(Set<String> names) {

  /** Has no workers. */
  public static final SilentWorkers NONE = new SilentWorkers(Set.of());

  public SilentWorkers {
    names = Set.copyOf(names);
  }

  /** Returns whether a worker is silent. */
  public boolean contains(String worker) {
    return names.contains(worker);
  }
}
