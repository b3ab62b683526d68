package io.distric.facts;

import java.util.List;

/** A command of the log {@code facts}. An entry has one or more. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public sealed interface FactsCommand
    permits FactsCommand.Maintain,
        FactsCommand.Count,
        FactsCommand.Keep,
        FactsCommand.Purged,
        Uncount,
        Forget,
        WindowCommand,
        TableCommand {

  /**
   * The regular command of the leader: sets the limits, and frees expired data. Only this command
   * has a clock by which data expires, so that the wrong clock of another node deletes nothing.
   *
   * @param now time by which data expires, in milliseconds since the epoch; see {@link SteadyClock}
   * @param secret key for the hashes of window keys; ignored if the state has one
   * @param catalogVersion version of the leader's catalog
   * @param windows ids of the windows of this version; the state drops the others
   * @param level engine level of the cluster; the state keeps the highest one
   * @param wall wall clock of the leader
   */
  record Maintain(
      long now,
      byte[] secret,
      FactsLimits limits,
      long catalogVersion,
      List<Long> windows,
      int level,
      long wall)
      implements FactsCommand {

    /** Creates a command for the first engine level that has the log. */
    public Maintain(
        long now, byte[] secret, FactsLimits limits, long catalogVersion, List<Long> windows) {
      this(now, secret, limits, catalogVersion, windows, FactsState.LEVEL_MIN, now);
    }
  }

  /**
   * Counts messages in their order, and returns the values of their windows.
   *
   * @param catalogVersion the highest version by which one of the messages was prepared
   * @param reversible ids of the windows for which an {@link Uncount} can follow
   */
  record Count(long catalogVersion, List<WindowedMessage> messages, List<Long> reversible)
      implements FactsCommand {

    /** Creates a command whose messages stay counted. */
    public Count(long catalogVersion, List<WindowedMessage> messages) {
      this(catalogVersion, messages, List.of());
    }
  }

  /**
   * Keeps evaluated messages.
   *
   * @param id random number by which a repetition of the command is recognized
   * @param newest time of receipt of the newest message, in milliseconds since the epoch
   * @param messages the messages, as {@link KeptMessage#write} has written them
   */
  record Keep(long id, long newest, byte[] messages) implements FactsCommand {}

  /**
   * Drops the hashes of erased decisions, because no coordinator's files have their data.
   *
   * @param version see {@link io.distric.storage.block.ErasedDecisions#version}
   */
  record Purged(long version) implements FactsCommand {}
}
