package io.distric.dsl.match;

import io.distric.dsl.value.Value;
import io.distric.dsl.window.FewFields;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowCodec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SequencedMap;

/**
 * The accesses of one message to the state of windows.
 *
 * @param accesses at most one for each window and key; empty if the message needs no state
 * @param names the names under which rules read the results
 */
public record WindowRequest(List<WindowAccess> accesses, List<Named> names) {

  /** The request of a message that needs no state. */
  public static final WindowRequest NONE = new WindowRequest(List.of(), List.of());

  /**
   * A name for the result of an access.
   *
   * @param name such as {@code per_card} or {@code failures[user]}
   * @param access position in {@link #accesses}
   */
  public record Named(String name, WindowCodec window, int access) {}

  public WindowRequest {
    accesses = List.copyOf(accesses);
    names = List.copyOf(names);
  }

  /** Whether the message enters a window. */
  public boolean counts() {
    return accesses.stream().anyMatch(WindowAccess::counts);
  }

  /** Returns the accesses by which the message enters one of the named windows. */
  public List<WindowAccess> countingIn(Collection<String> windows) {
    if (windows.isEmpty()) {
      return List.of();
    }
    List<WindowAccess> found = new ArrayList<>(windows.size());
    for (WindowAccess access : accesses) {
      if (access.counts() && windows.contains(access.window().name())) {
        found.add(access);
      }
    }
    return List.copyOf(found);
  }

  /** Whether a window with {@code time} counts the message at its receipt. */
  public boolean lacksTime() {
    for (int i = 0; i < accesses.size(); i++) {
      if (accesses.get(i).lacksTime()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the values for {@link io.distric.dsl.window.Facts}.
   *
   * @param results the result of each access, in their order
   */
  public Value.Fields values(List<byte[]> results) {
    SequencedMap<String, Value> values = FewFields.withRoomFor(names.size());
    for (int i = 0; i < names.size(); i++) {
      Named named = names.get(i);
      values.put(named.name(), named.window().values(results.get(named.access())));
    }
    return new Value.Fields(values);
  }
}
