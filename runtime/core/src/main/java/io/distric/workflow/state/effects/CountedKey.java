package io.distric.workflow.state.effects;

/**
 * The default key of an effect that an {@link EffectRecord} only counts. Immutable.
 *
 * @param place a hash of the beginning of the key, which names the task in its element or round
 * @param body a hash of the parameters
 * @param ending a number from which the suffix of the key follows; not negative
 * @param order position in the record at which its run has ended
 * @param number number of that element or round
 * @param superseded see {@link Effect#SUPERSEDED}
 */
public record CountedKey(
    long place, long body, int ending, int order, int number, boolean superseded) {

  /** Returns the same key for the record of an outer instance. */
  public CountedKey at(int position, int runNumber) {
    return new CountedKey(place, body, ending, position, runNumber, superseded);
  }

  public CountedKey supersede() {
    return new CountedKey(place, body, ending, order, number, true);
  }
}
