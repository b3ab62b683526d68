package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;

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

  /** More than the log keeps of a line, so that it can mask a secret at the end of that part. */
  private static final int LINE_BYTES_MAX = 16 << 10;

  private static final int BUFFER_BYTES = 8 << 10;

  private final TaskLog log;
  private final int outputBytesMax;
  private final CountDownLatch reading = new CountDownLatch(2);
  private final CountDownLatch ended = new CountDownLatch(2);
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long outputBytes;
  private boolean inGap;
  private boolean afterReturn;
  private String lastLine = "";

  CommandStreams(TaskLog log, int outputBytesMax) {
    this.log = log;
    this.outputBytesMax = outputBytesMax;
  }

  /** Starts to read, and then lets the command run. */
  void open(Process process, byte[] input) throws InterruptedException {
    start("command output", () -> read(process.getInputStream(), this::addOutput, () -> {}));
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

  /** Drops the lines at both ends of a gap in standard error: a part of a secret has no mask. */
  synchronized void skipErrors() {
    line.reset();
    inGap = true;
    log.warn("lines are missing here, because the command has written more than its host keeps");
  }

  synchronized void addOutput(byte[] bytes, int length) {
    int room = outputBytesMax - output.size();
    if (length > room && outputBytes <= outputBytesMax) {
      log.warn("the standard output exceeds execute.resultBytesMax, so the attempt will fail");
    }
    output.write(bytes, 0, Math.min(length, room));
    outputBytes += length;
  }

  /** Text after a CR replaces its line, so that a progress bar does not fill the log. */
  synchronized void addErrors(byte[] bytes, int length) {
    for (int i = 0; i < length; i++) {
      byte next = bytes[i];
      if (inGap) {
        inGap = next != '\n' && next != '\r';
      } else if (next == '\n') {
        endLine();
      } else if (next != '\r') {
        if (afterReturn) {
          line.reset();
        }
        if (line.size() < LINE_BYTES_MAX) {
          line.write(next);
        }
      }
      afterReturn = next == '\r';
    }
  }

  synchronized void endErrors() {
    if (line.size() > 0) {
      endLine();
    }
  }

  private void endLine() {
    String text = line.toString(UTF_8);
    line.reset();
    log.info(text);
    if (!text.isBlank()) {
      lastLine = text;
    }
  }
}
