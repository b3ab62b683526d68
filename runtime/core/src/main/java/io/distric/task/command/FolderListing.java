package io.distric.task.command;

import io.distric.access.VisibleText;
import io.distric.config.UnreadableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The contents of a folder of commands at one moment. Each of its entries is in one component.
 *
 * @param commands the files by their task types
 * @param skipped the names of hidden files and of subfolders
 * @param problems why the other files are no commands, one sentence each
 * @param failed whether the whole folder is unusable
 */
record FolderListing(
    Map<String, Path> commands, List<String> skipped, List<String> problems, boolean failed) {

  /** Each heartbeat names all task types. */
  static final int ENTRIES_MAX = 1000;

  static final FolderListing EMPTY = new FolderListing(Map.of(), List.of(), List.of(), false);

  private static final String SETTING = "execute.commandsDir";

  /**
   * Reads a folder.
   *
   * @param taken the origins of the task types that no command can have, by type
   */
  static FolderListing of(Path folder, Map<String, String> taken) {
    return of(folder, SETTING, taken, CommandFile::fault);
  }

  /**
   * Reads a folder with other rules for its files.
   *
   * @param purpose names the folder in messages
   */
  static FolderListing of(
      Path folder,
      String purpose,
      Map<String, String> taken,
      Function<Path, Optional<String>> faults) {
    try (Stream<Path> all = Files.list(folder)) {
      List<Path> entries = all.limit(ENTRIES_MAX + 1).sorted().toList();
      return entries.size() > ENTRIES_MAX
          ? unusable(
              folder, purpose, "it has more than " + ENTRIES_MAX + " entries; use a smaller folder")
          : of(entries, taken, faults);
    } catch (NoSuchFileException e) {
      return unusable(folder, purpose, "it does not exist; create it, or correct the setting");
    } catch (NotDirectoryException e) {
      return unusable(folder, purpose, "it is a file; name the folder that contains the commands");
    } catch (IOException | UncheckedIOException e) {
      return unusable(
          folder, purpose, "the worker's user cannot read it: " + UnreadableFile.describe(e));
    }
  }

  static FolderListing unusable(Path folder, String reason) {
    return unusable(folder, SETTING, reason);
  }

  private static FolderListing unusable(Path folder, String purpose, String reason) {
    String problem =
        "no command of %s (%s) is offered, because %s".formatted(folder, purpose, reason);
    return new FolderListing(Map.of(), List.of(), List.of(problem), true);
  }

  private static FolderListing of(
      List<Path> entries, Map<String, String> taken, Function<Path, Optional<String>> faults) {
    Map<String, List<Path>> byType = new TreeMap<>();
    List<String> skipped = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Path entry : entries) {
      String name = String.valueOf(entry.getFileName());
      if (name.startsWith(".") || Files.isDirectory(entry)) {
        skipped.add(VisibleText.of(name));
        continue;
      }
      faults
          .apply(entry)
          .ifPresentOrElse(
              fault -> problems.add(problem(entry, fault)),
              () ->
                  byType
                      .computeIfAbsent(CommandFile.type(entry), _ -> new ArrayList<>())
                      .add(entry));
    }
    Map<String, Path> commands = new TreeMap<>();
    byType.forEach(
        (type, files) -> {
          if (taken.containsKey(type)) {
            String fault =
                "%s already has the task type '%s'; rename the file"
                    .formatted(taken.get(type), type);
            files.forEach(file -> problems.add(problem(file, fault)));
          } else if (files.size() > 1) {
            String fault =
                "the files %s all have the task type '%s'; keep only one of them"
                    .formatted(files.stream().map(Path::getFileName).toList(), type);
            files.forEach(file -> problems.add(problem(file, fault)));
          } else {
            commands.put(type, files.getFirst());
          }
        });
    return new FolderListing(commands, skipped, problems, false);
  }

  private static String problem(Path file, String fault) {
    return "%s is not offered as a task, because %s"
        .formatted(VisibleText.of(file.toString()), fault);
  }
}
