package io.distric.verticle.cli.lsp;

import java.util.List;

/**
 * Files that share their names. They are checked, tested and renamed together.
 *
 * @param root URI of the folder, or of the only document if that is no file
 * @param files URIs of the files with declarations
 */
record Project(String root, List<String> files) {

  Project {
    files = List.copyOf(files);
  }
}
