package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * The effects of an instance that are certain or possible, and were not undone.
 *
 * @param json the object as the node sent it
 */
public record StandingEffects(JsonMap json) implements View {

  /** At most 100 effects; those whose undo has failed come first. */
  public List<StandingEffect> listed() {
    return json.objects("listed", StandingEffect::new);
  }

  /** The number of further effects. */
  public long more() {
    return json.number("more");
  }
}
