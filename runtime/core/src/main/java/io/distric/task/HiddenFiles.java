package io.distric.task;

import io.distric.config.NodeConfig;
import io.distric.task.host.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Files and folders that an isolated task cannot read, even if they are in its own folder. */
public record HiddenFiles(List<Path> paths) {

  public static final HiddenFiles NONE = new HiddenFiles(List.of());

  /** Returns the configuration, the data and the keys of a node. */
  public static HiddenFiles of(NodeConfig config) {
    return new HiddenFiles(config.privateFiles().stream().map(Path::of).toList());
  }

  /** Returns these files and further ones. */
  public HiddenFiles and(List<Path> more) {
    return new HiddenFiles(Stream.concat(paths.stream(), more.stream()).toList());
  }

  /** Returns the rest of a folder, as arguments for {@link Sandbox}. */
  public List<String> readableIn(Path folder) throws IOException {
    Set<Path> hidden = new HashSet<>();
    for (Path path : paths) {
      // A setting can also be read from a pipe, which has no real path.
      if (Files.isRegularFile(path) || Files.isDirectory(path)) {
        hidden.add(path.toRealPath());
      }
    }
    List<String> readable = new ArrayList<>();
    add(folder.toRealPath(), hidden, readable);
    return readable;
  }

  /** Landlock has no exceptions from a rule, so a folder with a hidden file is allowed in parts. */
  private static void add(Path path, Set<Path> hidden, List<String> readable) throws IOException {
    // A rule for a link would apply to its target.
    if (hidden.contains(path) || Files.isSymbolicLink(path)) {
      return;
    }
    if (hidden.stream().noneMatch(file -> file.startsWith(path))) {
      readable.add(path.toString());
      return;
    }
    readable.add(path + Sandbox.NAMES_ONLY);
    for (Path child : PluginFiles.files(path, "")) {
      add(child, hidden, readable);
    }
  }
}
