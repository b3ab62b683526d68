package io.distric.client;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says how instances move to another version of their workflow. Immutable. */
public final class Move {

  static final String ACCEPT = "accept_effects";
  static final String ACCEPT_UNRECORDED = "accept_unrecorded_effects";

  private final Parameters parameters;

  /** The expressions by {@code LOOP.NAME}. */
  private final SortedMap<String, String> carried;

  private Move(Parameters parameters, SortedMap<String, String> carried) {
    this.parameters = parameters;
    this.carried = carried;
  }

  /**
   * Returns a move that skips new steps if the instance has passed their place.
   *
   * @param version a number, or {@code latest}
   */
  public static Move to(String version) {
    return new Move(Parameters.NONE.with("to", version), Collections.emptySortedMap());
  }

  /** Runs these new steps at once, also if the instance has passed their place. */
  public Move run(List<String> steps) {
    return new Move(
        parameters.with("run", steps.isEmpty() ? null : String.join(",", steps)), carried);
  }

  /**
   * Gives a value to a loop that has begun, if the new version adds it to the carried values.
   *
   * @param name the loop and the value, such as {@code rounds.balance}
   * @param expression computed in the old version. The text {@code null} drops a value
   */
  public Move carry(String name, String expression) {
    SortedMap<String, String> more = new TreeMap<>(carried);
    more.put(name, expression);
    return new Move(parameters, Collections.unmodifiableSortedMap(more));
  }

  /** Also retries the instance, which must have failed. Only for a move of one instance. */
  public Move andRetry() {
    return new Move(parameters.with("retry", true), carried);
  }

  /** Confirms the move and its retry, see {@link InstanceHandle#acceptUnrecordedEffects}. */
  public Move acceptUnrecordedEffects() {
    return new Move(parameters.with(ACCEPT_UNRECORDED, true), carried);
  }

  /** Lets the move repeat or abandon effects, see {@link InstanceHandle#acceptEffects}. */
  public Move acceptEffects() {
    return new Move(parameters.with(ACCEPT, true), carried);
  }

  boolean retries() {
    return parameters.values().containsKey("retry");
  }

  SortedMap<String, String> carried() {
    return carried;
  }

  Parameters parameters() {
    Parameters all = parameters;
    for (Map.Entry<String, String> value : carried.entrySet()) {
      all = all.plus("carry", value.getKey() + "=" + value.getValue());
    }
    return all;
  }
}
