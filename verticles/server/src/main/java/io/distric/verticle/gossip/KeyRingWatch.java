package io.distric.verticle.gossip;

import io.distric.config.UnreadableFile;
import io.distric.membership.packet.KeyRing;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the key file of a member every second, so that keys change without a restart. If the file
 * is invalid, the current keys stay in use. Confined to the gossip context, except for reading
 * files.
 */
public final class KeyRingWatch {

  private static final Logger LOG = LoggerFactory.getLogger(KeyRingWatch.class);
  private static final long LOOK_MILLIS = 1000;
  private static final long FILE_BYTES_MAX = 65_536;

  private final Vertx vertx;
  private final Path file;
  private final Consumer<KeyRing> changed;

  /** Text of the last valid file. */
  private String current;

  private String lastProblem = "";
  private boolean reading;

  KeyRingWatch(Vertx vertx, Path file, KeyRing present, Consumer<KeyRing> changed) {
    this.vertx = vertx;
    this.file = file;
    this.changed = changed;
    current = present.spell();
  }

  /**
   * Reads a key file.
   *
   * @throws IOException if the file cannot be read or contains no key; the message is meant for
   *     operators
   */
  public static KeyRing read(Path file) throws IOException {
    KeyRing ring;
    try {
      if (Files.size(file) > FILE_BYTES_MAX) {
        throw new IllegalArgumentException("it has more than " + FILE_BYTES_MAX + " bytes");
      }
      ring = KeyRing.parse(Files.readString(file, StandardCharsets.UTF_8));
    } catch (NoSuchFileException e) {
      throw new IOException("there is no key ring " + file + "; check gossip.keyringFile", e);
    } catch (IOException e) {
      // Its message may have only the path, or no path.
      throw new IOException(
          "the key ring " + file + " cannot be read: " + UnreadableFile.describe(e), e);
    } catch (IllegalArgumentException e) {
      throw new IOException("the key ring " + file + " is damaged: " + e.getMessage(), e);
    }
    if (ring.isEmpty()) {
      // An empty file must not turn off encryption.
      throw new IOException(
          "the key ring "
              + file
              + " contains no key; add one with 'distric gossip keys generate --keyring FILE'");
    }
    return ring;
  }

  void start() {
    vertx.setPeriodic(LOOK_MILLIS, turn -> check());
  }

  private void check() {
    if (reading) {
      return;
    }
    reading = true;
    vertx
        .executeBlocking(() -> read(file))
        .onSuccess(this::compare)
        .onFailure(this::warn)
        .onComplete(done -> reading = false);
  }

  private void compare(KeyRing ring) {
    lastProblem = "";
    if (!ring.spell().equals(current)) {
      current = ring.spell();
      LOG.info(
          "The gossip keys changed: key {} encrypts packets, and the keys {} decrypt them",
          ring.names().getFirst(),
          ring);
      changed.accept(ring);
    }
  }

  private void warn(Throwable failed) {
    String sentence = String.valueOf(failed.getMessage());
    if (!sentence.equals(lastProblem)) {
      lastProblem = sentence;
      LOG.warn("{}; the current keys stay in use", sentence);
    }
  }
}
