package io.distric.replica;

/**
 * An entry that one member proposes on behalf of another.
 *
 * @param group name of the log
 * @param client identifies the member that sends the entry
 * @param call identifies the entry for that member
 * @param bytes the entry
 * @param shared whether the leader may join it with others, and returns its result
 */
public record RelayedEntry(String group, byte[] client, long call, byte[] bytes, boolean shared) {

  /** Creates an entry whose sender takes the result from its own replica. */
  public RelayedEntry(String group, byte[] client, long call, byte[] bytes) {
    this(group, client, call, bytes, false);
  }

  /**
   * The answer of the leader after the commit.
   *
   * @param index a committed index, not before the entry
   * @param result the encoded result of a shared entry; otherwise empty
   * @param requiredIndex see {@link EntrySharing#requiredIndex}
   */
  public record Answer(long index, byte[] result, long requiredIndex) {}
}
