package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.command.LogLines;
import io.distric.task.api.TaskLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;

/**
 * Writes the input of a command and reads its two outputs. Each has a thread of its own, so that no
 * full pipe blocks the command or its attempt. Thread-safe.
 */
final class CommandStreams {

  /** Standard output can be large data, which must leave room for standard error in the log. */
  private static final int LOGGED_OUTPUT_BYTES_MAX = LogLines.LONG_BYTES_MAX * 3 / 4;

  private static final int BUFFER_BYTES = 8 << 10;

  private final TaskLog log;
  private final int outputBytesMax;
  private final CountDownLatch reading = new CountDownLatch(2);
  private final CountDownLatch ended = new CountDownLatch(2);
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final LineSplitter outputLines = new LineSplitter(this::logOutput);
  private final LineSplitter errorLines = new LineSplitter(this::logError);
  private long outputBytes;
  private int loggedOutputBytes;
  private String lastLine = "";

  CommandStreams(TaskLog log, int outputBytesMax) {
    this.log = log;
    this.outputBytesMax = outputBytesMax;
  }

  /** Starts to read, and then lets the command run. */
  void open(Process process, byte[] input) throws InterruptedException {
    start("command output", () -> read(process.getInputStream(), this::addOutput, this::endOutput));
    start("command log", () -> read(process.getErrorStream(), this::addErrors, this::endErrors));
    reading.await();
    start("command input", () -> write(process.getOutputStream(), input));
  }

  /** Returns whether all processes have closed both outputs within a time. */
  boolean awaitEnd(Duration timeout) throws InterruptedException {
    return ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Returns the standard output, up to its limit. */
  synchronized byte[] output() {
    return output.toByteArray();
  }

  /** Returns the size of the whole standard output. */
  synchronized long outputBytes() {
    return outputBytes;
  }

  /** Returns the last line of standard error that is not blank. */
  synchronized String lastLine() {
    return lastLine;
  }

  private static void start(String name, Runnable work) {
    Thread.ofPlatform().daemon().name(name).start(work);
  }

  private static void write(OutputStream pipe, byte[] input) {
    try (pipe) {
      // The first line is for the gate of Supervisor.
      pipe.write('\n');
      pipe.write(input);
      pipe.write('\n');
    } catch (IOException closed) {
      // A command need not read its input.
    }
  }

  private void read(InputStream pipe, ObjIntConsumer<byte[]> receiver, Runnable atEnd) {
    byte[] buffer = new byte[BUFFER_BYTES];
    // Without this lock, the JDK closes the pipe when the command exits, and its children lose the
    // rest of their output.
    synchronized (pipe) {
      reading.countDown();
      try (pipe) {
        for (int length = pipe.read(buffer); length >= 0; length = pipe.read(buffer)) {
          receiver.accept(buffer, length);
        }
      } catch (IOException e) {
        log.warn("the rest of the command's output cannot be read: " + e.getMessage());
      } finally {
        atEnd.run();
        ended.countDown();
      }
    }
  }

  /** Counts bytes of standard output that were not kept. */
  synchronized void countOutput(long bytes) {
    outputBytes += bytes;
  }

  /** Notes a gap in standard error. */
  synchronized void skipErrors() {
    errorLines.skip();
    log.warn("lines are missing here, because the command has written more than its host keeps");
  }

  synchronized void addOutput(byte[] bytes, int length) {
    int room = outputBytesMax - output.size();
    if (length > room && outputBytes <= outputBytesMax) {
      log.warn("the standard output exceeds execute.resultBytesMax, so the attempt will fail");
    }
    output.write(bytes, 0, Math.min(length, room));
    outputBytes += length;
    outputLines.add(bytes, Math.min(length, room));
  }

  synchronized void endOutput() {
    // A line that the limit has cut can end with a part of a secret, which has no mask.
    if (outputBytes <= outputBytesMax) {
      outputLines.end();
    }
  }

  /** Logs a warning that is no part of the command's output. */
  void warn(String text) {
    log.warn(text);
  }

  /** Returns whether the standard output is within its share of the log. */
  synchronized boolean hasLoggedAllOutput() {
    return loggedOutputBytes <= LOGGED_OUTPUT_BYTES_MAX;
  }

  synchronized void addErrors(byte[] bytes, int length) {
    errorLines.add(bytes, length);
  }

  synchronized void endErrors() {
    errorLines.end();
  }

  private void logOutput(String text) {
    if (hasLoggedAllOutput()) {
      loggedOutputBytes += text.getBytes(UTF_8).length + LogLines.LINE_OVERHEAD;
      log.debug(
          hasLoggedAllOutput()
              ? text
              : "the log leaves out further standard output, because it has %d KiB of it"
                  .formatted(LOGGED_OUTPUT_BYTES_MAX >> 10));
    }
  }

  private void logError(String text) {
    log.info(text);
    if (!text.isBlank()) {
      lastLine = text;
    }
  }
}
