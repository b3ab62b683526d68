package io.distric.dsl.match;

import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowShape;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** See {@link WindowPlan#none}. */
record NoWindows() implements WindowPlan {

  @Override
  public List<WindowShape> shapes() {
    return List.of();
  }

  @Override
  public Set<String> liveTables() {
    return Set.of();
  }

  @Override
  public WindowRequest request(MessageView message, WindowHasher hasher) {
    return WindowRequest.NONE;
  }

  @Override
  public int keySize(String window) {
    return -1;
  }

  @Override
  public Optional<WindowRequest> lookup(
      String window, List<String> key, long timeMillis, WindowHasher hasher) {
    return Optional.empty();
  }
}
