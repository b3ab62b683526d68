package io.distric.workflow.state.messages;

import io.distric.workflow.plan.Mix;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The business key of a start whose workflow has {@code once}.
 *
 * @param key as the start spells it; instances of older versions can have this spelling
 * @param standard the standard spelling
 * @param ignored an instance whose own use does not count
 */
public record SoughtKey(String workflow, String key, String standard, @Nullable UUID ignored) {

  /** Returns the number that stands for this key in a {@link KeyClaim}. */
  public long hash() {
    return Mix.mix(Mix.mix(0, workflow), standard);
  }
}
