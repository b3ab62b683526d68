package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Reads the files that root keeps for an attempt. Confined to one thread, which can be interrupted:
 * the classes of {@code java.nio} would then close the files.
 */
final class RootRecord {

  /** The log file keeps at least this much of its end. Earlier bytes can be zeros. */
  static final int LOG_BYTES = 1 << 20;

  private static final int BUFFER_BYTES = 8 << 10;

  private final File folder;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private long logPosition;
  private long outputPosition;

  RootRecord(Path folder) {
    this.folder = folder.toFile();
  }

  /** Whether all processes of the attempt have ended. */
  boolean hasEnded() {
    return new File(folder, "ended").exists();
  }

  /** Empty unless the command has exited by itself. */
  OptionalLong exitCode() throws IOException {
    return number("exit");
  }

  /** Warnings about the effects of a command that has exited. They can contain names of files. */
  List<String> warnings() throws IOException {
    return new String(read("warnings"), UTF_8).lines().toList();
  }

  /** Passes on the new parts of both outputs. */
  void readNew(CommandStreams streams) throws IOException {
    readLog(streams);
    File file = new File(folder, "output");
    if (file.length() <= outputPosition) {
      return;
    }
    try (RandomAccessFile output = new RandomAccessFile(file, "r")) {
      output.seek(outputPosition);
      for (int length = output.read(buffer); length > 0; length = output.read(buffer)) {
        outputPosition += length;
        streams.addOutput(buffer, length);
      }
    }
  }

  private void readLog(CommandStreams streams) throws IOException {
    File file = new File(folder, "log");
    long end = file.length();
    if (end <= logPosition) {
      return;
    }
    try (RandomAccessFile log = new RandomAccessFile(file, "r")) {
      while (logPosition < end) {
        int length = (int) Math.min(buffer.length, end - logPosition);
        log.seek(logPosition);
        log.readFully(buffer, 0, length);
        long size = log.length();
        if (size - logPosition > LOG_BYTES) {
          logPosition = size - LOG_BYTES / 2;
          streams.skipErrors();
        } else {
          logPosition += length;
          streams.addErrors(buffer, length);
        }
      }
    }
  }

  /** Passes on the rest of both outputs. Returns whether root has recorded the standard output. */
  boolean readRest(CommandStreams streams) throws IOException {
    readNew(streams);
    streams.endErrors();
    OptionalLong excess = number("excess");
    excess.ifPresent(streams::countOutput);
    streams.endOutput();
    return excess.isPresent();
  }

  private OptionalLong number(String name) throws IOException {
    String text = new String(read(name), UTF_8).strip();
    return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
  }

  private byte[] read(String name) throws IOException {
    File file = new File(folder, name);
    if (!file.exists()) {
      return new byte[0];
    }
    try (InputStream in = new FileInputStream(file)) {
      return in.readAllBytes();
    }
  }
}
