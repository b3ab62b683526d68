package io.distric.verticle.cli.cluster;

import io.distric.backup.LineageFiles;
import io.distric.backup.RecoveredFolder;
import io.distric.backup.RestoredNamespace;
import io.distric.replica.IdentityFile;
import io.distric.replica.folder.SoleMember;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code distric cluster recover|resume}. Works on the data folder of a stopped coordinator. */
record Recovery(Terminal terminal, OutputOption output) {

  private static final String ERASURES =
      "The data of erasures that were not completed can be back. The coordinator repeats the open"
          + " erasures that its logs or the backup target have. After its start, run 'distric bulk"
          + " list', and repeat each open erasure that is missing there or has failed.";

  /**
   * Prints the last entries of the coordinator, and makes it the only member of a new cluster.
   *
   * @param data the data folder
   * @param acceptLoss whether the user knows that later entries are lost; otherwise nothing changes
   * @return exit code
   */
  int run(Path data, boolean acceptLoss) throws CliException, IOException {
    RecoveredFolder folder = RecoveredFolder.of(data);
    JsonArray entries = new JsonArray();
    for (SoleMember.LastEntry last : folder.lastEntries()) {
      entries.add(
          new JsonObject()
              .put("log", last.log())
              .put("last_term", last.term())
              .put("last_index", last.index()));
    }
    new ItemList("log", "last_term", "last_index").print(terminal, output, entries);
    if (!acceptLoss) {
      throw CliException.usage(
          ("nothing was changed. This command makes coordinator '%s' the only member of a new"
               + " cluster. Messages, results and rules after the entries above are lost for good,"
               + " even if they were acknowledged. Erasures after them are lost too, so their data"
               + " is back. Use it only if a majority of the coordinators cannot come back, and on"
               + " the one with the newest entries: the highest last_term, then the highest"
               + " last_index. Then add --accept-loss")
              .formatted(folder.node()));
    }
    String cluster = folder.separate();
    folder.leftOut().forEach(terminal::printError);
    terminal.print(
        output.json()
            ? new JsonObject()
                .put("node_id", folder.node())
                .put("cluster_id", cluster)
                .put("warnings", JsonArray.of(ERASURES))
                .encode()
            : ("Coordinator '%s' is the only member of the new cluster %s. Start it again, and the"
                    + " others with new, empty data folders. A coordinator with old data stops when"
                    + " it reaches this one at its present address. Until then it can run the same"
                    + " workflows again, so keep the lost machines from starting.%n%s")
                .formatted(folder.node(), cluster, ERASURES));
    if (!output.json() && !RestoredNamespace.in(data).isEmpty()) {
      terminal.print(
          "Its namespaces start on it alone; add coordinators with 'distric namespace place'.");
    }
    return ExitCode.OK;
  }

  /** Lifts the stop of a coordinator that is replaced or lost. Returns the exit code. */
  int resume(Path data) throws IOException {
    if (!Files.exists(data.resolve(IdentityFile.NAME))) {
      throw new IOException(
          "'%s' is not the data folder of a coordinator; name one with --data".formatted(data));
    }
    String node = IdentityFile.read(data).nodeId();
    boolean resumed = new LineageFiles(data).resume();
    if (output.json()) {
      terminal.print(new JsonObject().put("node_id", node).put("resumed", resumed).encode());
    } else if (resumed) {
      terminal.print(
          ("Coordinator '%s' can start again with its old cluster. Stop the recovered cluster"
                  + " first, or it stops this coordinator again.")
              .formatted(node));
    } else {
      terminal.print(
          "Nothing was changed: no recovery has stopped coordinator '%s'.".formatted(node));
    }
    return ExitCode.OK;
  }
}
