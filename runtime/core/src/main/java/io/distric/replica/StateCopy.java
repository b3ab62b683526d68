package io.distric.replica;

/**
 * An immutable view of the state of a replicated log. It can keep files until it is closed.
 *
 * @param term term of the last applied entry
 * @param index index of the last applied entry
 */
public record StateCopy(long term, long index, LogMachine.Snapshot state) implements AutoCloseable {

  @Override
  public void close() {
    state.release();
  }
}
