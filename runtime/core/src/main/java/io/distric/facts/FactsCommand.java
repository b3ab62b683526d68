package io.distric.facts;

import java.util.List;

/** A command of the log {@code facts}. An entry has one or more. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public sealed interface FactsCommand
    permits FactsCommand.Maintain, FactsCommand.Count, FactsCommand.Keep, TableCommand {

  /**
   * The regular command of the leader: sets the limits, and frees expired data. Only this command
   * has a clock by which data expires, so that the wrong clock of another node deletes nothing.
   *
   * @param now wall clock of the leader, in milliseconds since the epoch
   * @param secret key for the hashes of window keys; ignored if the state has one
   * @param catalogVersion version of the leader's catalog
   * @param windows ids of the windows of this version; the state drops the others
   */
  record Maintain(
      long now, byte[] secret, FactsLimits limits, long catalogVersion, List<Long> windows)
      implements FactsCommand {}

  /**
   * Counts messages in their order, and returns the values of their windows.
   *
   * @param catalogVersion the highest version by which one of the messages was prepared
   */
  record Count(long catalogVersion, List<WindowedMessage> messages) implements FactsCommand {}

  /**
   * Keeps evaluated messages.
   *
   * @param id random number by which a repetition of the command is recognized
   * @param newest time of receipt of the newest message, in milliseconds since the epoch
   * @param messages the messages, as {@link KeptMessage#write} has written them
   */
  record Keep(long id, long newest, byte[] messages) implements FactsCommand {}
}
