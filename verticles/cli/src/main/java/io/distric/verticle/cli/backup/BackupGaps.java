package io.distric.verticle.cli.backup;

import io.distric.backup.BackupFile;
import io.distric.backup.HistoryGap;
import io.distric.backup.VerifiedBackup;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Warns of gaps in the history of a backup, and saves the backup that it would replace. */
record BackupGaps(Terminal terminal) {

  private static final String WARNING = "warning: the history has a gap: ";

  void print(List<HistoryGap> gaps) {
    for (HistoryGap gap : gaps) {
      terminal.printError(WARNING + gap.text());
      gap.causes().forEach(cause -> terminal.printError("  cause: " + cause));
    }
    if (!gaps.isEmpty()) {
      terminal.printError(
          "The events, accepted messages and ended instances in a gap are lost, because their"
              + " records are damaged or missing. The open workflows are complete.");
    }
  }

  void print(VerifiedBackup backup) {
    backup.gaps().forEach(gap -> terminal.printError(WARNING + gap));
    if (!backup.gaps().isEmpty()) {
      terminal.printError(
          "A restore has the open workflows and all intact history. Keep an older backup. 'distric"
              + " doctor' names the cause, and another coordinator may have the missing records.");
    }
  }

  /** Renames a file if it is a backup with all its namespaces and history. */
  void keepIfWhole(Path file) throws IOException {
    if (isWhole(file)) {
      Files.move(file, keptFor(file), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** Names the backup that this or an earlier run has kept. No node knows of this file. */
  void printKept(Path file) {
    if (Files.exists(keptFor(file))) {
      terminal.printError(
          "warning: an earlier backup without gaps stays as '"
              + keptFor(file)
              + "'. Erasures do not change it, so delete it when you do not need it");
    }
  }

  private static Path keptFor(Path file) {
    return file.resolveSibling(file.getFileName() + ".whole");
  }

  private static boolean isWhole(Path file) {
    try {
      VerifiedBackup backup = BackupFile.verify(file);
      return backup.info().history()
          && backup.info().skipped().isEmpty()
          && backup.gaps().isEmpty();
    } catch (IOException missingOrDamaged) {
      return false;
    }
  }
}
