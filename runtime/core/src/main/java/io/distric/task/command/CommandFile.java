package io.distric.task.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.access.VisibleText;
import io.distric.dsl.source.TextDecoder;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides which task type a file has, and whether the system can run it. */
final class CommandFile {

  /** Other endings belong to the name, as in {@code host.cleanup}. */
  private static final Pattern ENDING =
      Pattern.compile("(?i)\\.(sh|bash|zsh|py|rb|pl|js|mjs|ts|php|lua|ps1)$");

  private static final Pattern BACKUP =
      Pattern.compile(
          "#.*#|.*(~|\\.(bak|orig|rej|swp|tmp|disabled|(dpkg|ucf)-\\w+|rpm(new|save|orig)))");

  private static final Pattern TYPE = Pattern.compile("\\w[\\w-]*(\\.\\w[\\w-]*)*");

  /** The first bytes of programs for Linux and macOS. */
  private static final List<String> BINARY =
      List.of("\177ELF", "\317\372\355\376", "\312\376\272\276");

  /** Linux reads no more of the first line. */
  private static final int HEAD_BYTES = 256;

  private static final int SCRIPT_BYTES_MAX = 256 << 10;

  private CommandFile() {}

  static String type(Path file) {
    return ENDING.matcher(String.valueOf(file.getFileName())).replaceFirst("");
  }

  /**
   * Returns the reason why a file cannot run as a command, with advice. The text can follow
   * "because".
   */
  static Optional<String> fault(Path file) {
    if (BACKUP.matcher(String.valueOf(file.getFileName())).matches()) {
      return Optional.of("its name is that of a backup copy; remove or rename it");
    }
    if (!TYPE.matcher(type(file)).matches()) {
      return Optional.of(
          "its name is no task type; use A to Z, a to z, digits, '_' and '-', with dots between"
              + " the words");
    }
    if (!Files.isRegularFile(file)) {
      return Optional.of(
          Files.exists(file)
              ? "it is no regular file; remove it"
              : "it is missing, or links to a file that the worker cannot reach; restore the file");
    }
    if (!Files.isExecutable(file)) {
      return Optional.of(
          "the worker's user may not execute it; run chmod +x and check that the file system is"
              + " not mounted with noexec, or move the file into a subfolder");
    }
    // An interrupt would close the stream of Files.newInputStream.
    try (InputStream in = new FileInputStream(file.toFile())) {
      return faultOfContent(in.readNBytes(HEAD_BYTES));
    } catch (IOException e) {
      return Optional.of("the worker's user cannot read it; check its permissions");
    }
  }

  /** Returns a warning about CRLF in a later line. Such a script runs, because it can mean it. */
  static Optional<String> warning(Path file) {
    try (InputStream in = new FileInputStream(file.toFile())) {
      // A program, or an archive at the end of a script, has NUL.
      String text = new String(in.readNBytes(SCRIPT_BYTES_MAX), ISO_8859_1).split("\0", 2)[0];
      int end = text.indexOf("\r\n");
      return end < 0
          ? Optional.empty()
          : Optional.of(
              "line %d of %s ends with CRLF, and a shell takes the CR as a part of the last word; save the file with LF"
                  .formatted(1 + text.chars().limit(end).filter(it -> it == '\n').count(), file));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  private static Optional<String> faultOfContent(byte[] bytes) {
    String head = new String(bytes, ISO_8859_1);
    if (BINARY.stream().anyMatch(head::startsWith)) {
      return Optional.empty();
    }
    if (TextDecoder.hasMark(bytes)) {
      return Optional.of("it begins with a byte order mark; save it as UTF-8 without one");
    }
    String line = head.split("\n", 2)[0];
    if (!line.startsWith("#!") || line.substring(2).isBlank()) {
      return Optional.of("its first line names no interpreter; begin it with #!/bin/sh or similar");
    }
    if (line.contains("\r")) {
      return Optional.of("its lines end with CRLF, as on Windows; save it with LF");
    }
    String word = line.substring(2).strip().split("[ \t]", 2)[0];
    String interpreter = new String(word.getBytes(ISO_8859_1), UTF_8);
    File program = new File(interpreter);
    return program.isAbsolute() && program.isFile() && program.canExecute()
        ? Optional.empty()
        : Optional.of(
            "its interpreter '%s' is not the full path of a program; install it, or correct the first line"
                .formatted(VisibleText.of(interpreter)));
  }
}
