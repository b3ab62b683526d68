package io.distric.storage.journal;

import static io.distric.config.RetentionSetting.HISTORY_AGE;
import static io.distric.config.RetentionSetting.HISTORY_BYTES;
import static io.distric.config.RetentionSetting.JOURNAL_AGE;
import static io.distric.config.RetentionSetting.JOURNAL_BYTES;

import io.distric.command.Command;
import io.distric.config.JournalConfig;
import io.distric.config.NodeConfig;
import io.distric.config.RetentionSetting;
import io.distric.storage.EventJournal;
import io.distric.storage.RetentionLimit;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * The limits of the event journal and the history database of a partition. The leader stores them
 * among the values of the partition, so that they reach backups and new coordinators; see {@link
 * RetentionSetting}.
 *
 * @param journal limit of the event journal
 * @param history limit of the history database
 * @param upperLimit whether the age of the journal is an upper limit, and not only the age at which
 *     full files are deleted. True for a new partition, and once the operator has set the age or
 *     accepted it for the upgrade
 */
public record StoredRetention(RetentionLimit journal, RetentionLimit history, boolean upperLimit) {

  private static final String KEY = "retention";
  private static final int VALUE_BYTES = 4 * Long.BYTES;

  /**
   * Returns the limits that apply on a node.
   *
   * @param values the values of the partition
   * @param found see {@link EventJournal#found}; applies if no leader has stored limits
   */
  public static StoredRetention choose(
      NodeConfig config, Map<String, byte[]> values, RetentionLimit found) {
    byte[] value = values.get(KEY);
    StoredRetention stored =
        value == null || value.length < VALUE_BYTES
            ? new StoredRetention(found, RetentionLimit.ZERO, false)
            : read(ByteBuffer.wrap(value));
    return new StoredRetention(
        limit(
            JOURNAL_AGE.choose(config, stored.journal.age().toMillis()),
            JOURNAL_BYTES.choose(config, stored.journal.bytes())),
        limit(
            HISTORY_AGE.choose(config, stored.history.age().toMillis()),
            HISTORY_BYTES.choose(config, stored.history.bytes())),
        stored.upperLimit || isSet(config));
  }

  /** Returns the time up to which messages have expired; 0 without an upper limit. */
  public long expiredUntil(long now) {
    return upperLimit ? Math.max(0, now - journal.age().toMillis()) : 0;
  }

  /** Returns whether the operator has set the age of the journal, which makes it an upper limit. */
  public static boolean isSet(NodeConfig config) {
    return config.retentionsSet().contains(JOURNAL_AGE);
  }

  /** Returns these limits for a new partition, which has no data that a default could delete. */
  public StoredRetention ofNewPartition() {
    return withUpperLimit(journal.age());
  }

  /** Returns these limits with an age at which the records of the journal expire. */
  public StoredRetention withUpperLimit(Duration age) {
    return new StoredRetention(new RetentionLimit(age, journal.bytes()), history, true);
  }

  /**
   * Returns the section {@code journal} for the time in which the stored limits are unknown. Only
   * the limits that the operator has set delete events.
   */
  public static JournalConfig whileUnknown(NodeConfig config) {
    JournalConfig journal = config.journal();
    return new JournalConfig(
        journal.segmentBytes(),
        JOURNAL_BYTES.choose(config, Long.MAX_VALUE),
        Duration.ofMillis(
            JOURNAL_AGE.choose(config, ChronoUnit.MILLENNIA.getDuration().toMillis())),
        journal.messages(),
        journal.listScanMax());
  }

  /** Returns the command that stores these limits, unless the values of a partition have them. */
  public Optional<Command> change(Map<String, byte[]> values) {
    byte[] value =
        ByteBuffer.allocate(VALUE_BYTES + 1)
            .putLong(journal.age().toMillis())
            .putLong(journal.bytes())
            .putLong(history.age().toMillis())
            .putLong(history.bytes())
            .put((byte) (upperLimit ? 1 : 0))
            .array();
    return Arrays.equals(value, values.get(KEY))
        ? Optional.empty()
        : Optional.of(new Command.SetValue(KEY, value, null));
  }

  private static StoredRetention read(ByteBuffer in) {
    return new StoredRetention(
        limit(in.getLong(), in.getLong()),
        limit(in.getLong(), in.getLong()),
        in.hasRemaining() && in.get() == 1);
  }

  private static RetentionLimit limit(long millis, long bytes) {
    return new RetentionLimit(Duration.ofMillis(millis), bytes);
  }
}
