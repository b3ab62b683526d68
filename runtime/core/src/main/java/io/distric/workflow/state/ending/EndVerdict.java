package io.distric.workflow.state.ending;

import io.distric.api.StandingEffects;
import io.distric.api.ends.Trouble;
import io.distric.workflow.state.effects.EffectRecord;
import java.util.List;

/**
 * The decision of an end about the effects in its scope. Each list has at most 100 entries.
 * Immutable.
 *
 * @param record the record of the scope, in which the instances with undos to run are marked
 * @param undos the effects that are undone, the last one first
 * @param stays the other standing effects
 * @param troubles what the end leaves wrong if these undos succeed
 * @param point why the undos stop, as a part of a sentence; empty if nothing stops them
 */
public record EndVerdict(
    EffectRecord record,
    List<StandingEffects.Listed> undos,
    List<StandingEffects.Listed> stays,
    List<Trouble> troubles,
    String point) {

  public EndVerdict {
    undos = List.copyOf(undos);
    stays = List.copyOf(stays);
    troubles = List.copyOf(troubles);
  }
}
