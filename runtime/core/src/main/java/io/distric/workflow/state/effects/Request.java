package io.distric.workflow.state.effects;

import org.jspecify.annotations.Nullable;

/**
 * The request that the attempts of a task have sent with one idempotency key. Immutable.
 *
 * @param suffix the end of a default key, which tells the request from others of the same step
 * @param body a hash of the parameters
 * @param state what the attempts that have ended say about the effect
 * @param open whether the last attempt has started, and has not reported an outcome
 * @param site null unless an agent has got an attempt that requires labels
 * @param activeUntil the time until which the receiver may still work on an attempt that has
 *     failed; 0 if an undo need not wait; {@link #ENDLESS} if nobody knows
 */
public record Request(
    String key,
    String suffix,
    long body,
    State state,
    boolean open,
    @Nullable Site site,
    long activeUntil) {

  /** The {@link #activeUntil} of an attempt whose commit may be under way in a database. */
  public static final long ENDLESS = Long.MAX_VALUE;

  /** Whether a request had its effect. The ordinals are stored: only append constants. */
  public enum State {
    /** It was refused, or has not reached its receiver. */
    NONE,
    /** An attempt has ended without an answer. */
    POSSIBLE,
    /** It has a result. */
    CERTAIN,
    /** It was refused after an attempt without an answer. */
    DENIED
  }

  /** How an attempt has ended. */
  public enum End {
    /** With a result. */
    RESULT,
    /** With an error after which the effect is unknown. */
    UNKNOWN,
    /** Without an effect of its own. This says nothing about earlier attempts. */
    NO_EFFECT,
    /** With a final refusal, which also rules out a possible effect of earlier attempts. */
    REFUSED
  }

  /** Creates a request without an attempt. */
  public Request(String key, String suffix, long body) {
    this(key, suffix, body, State.NONE, false);
  }

  /** Creates a request that no agent has got. */
  public Request(String key, String suffix, long body, State state, boolean open) {
    this(key, suffix, body, state, open, null, 0);
  }

  public Request at(Site where) {
    return new Request(key, suffix, body, state, open, where, activeUntil);
  }

  public Request activeUntil(long time) {
    return new Request(key, suffix, body, state, open, site, Math.max(activeUntil, time));
  }

  /** Returns the request with a possible effect, for which an undo need not wait. */
  public Request inactive() {
    return new Request(key, suffix, body, State.POSSIBLE, false, site, 0);
  }

  /** Returns whether the request had its effect, or may have had it. */
  public boolean mayHaveEffect() {
    return open || state == State.POSSIBLE || state == State.CERTAIN;
  }

  public boolean isCertain() {
    return state == State.CERTAIN;
  }

  /** Returns whether it has no result, and an attempt has no answer. */
  public boolean isInDoubt() {
    return (open || state != State.NONE) && !isCertain();
  }

  /** Returns the request after the start of an attempt. Only an own key can get another body. */
  public Request started(long newBody) {
    State known = open && !isCertain() ? State.POSSIBLE : state;
    return new Request(key, suffix, isCertain() ? body : newBody, known, true, site, activeUntil);
  }

  public Request ended(End end) {
    State next =
        switch (end) {
          case RESULT -> State.CERTAIN;
          case UNKNOWN -> State.POSSIBLE;
          case NO_EFFECT -> state;
          case REFUSED -> state == State.NONE ? state : State.DENIED;
        };
    return new Request(key, suffix, body, isCertain() ? state : next, false, site, activeUntil);
  }

  /** Returns the estimated memory of its texts in bytes. */
  long bytes() {
    return key.length() + (site == null ? 0 : site.bytes());
  }
}
