package io.distric.storage;

import io.distric.config.HistoryConfig;
import io.distric.config.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Opens a {@link HistoryBackend}. Packages name their class in {@code META-INF/services}. */
public interface HistoryProvider {

  /** The value of {@code history.store} that selects this provider. */
  String name();

  /**
   * Opens the database. Succeeds also if a database server does not answer.
   *
   * @param config section {@code history}
   * @param context the node that uses the database
   * @throws IOException if the configuration is wrong or files cannot be opened; the message is for
   *     the operator
   */
  HistoryBackend open(HistoryConfig config, NodeContext context) throws IOException;

  /**
   * Removes the instances of a deleted namespace, unless they are in the folder of the context.
   *
   * @throws IOException if the database does not answer; the message is for the operator
   */
  default void drop(HistoryConfig config, NodeContext context) throws IOException {}

  /**
   * The node that uses a history database.
   *
   * @param folder folder for files of the database; does not have to exist
   * @param scanMax maximum number of instances that are read for one page of a list
   * @param warnings receives warnings for the operator, from any thread
   * @param scope the namespace, whose instances must stay apart from those of others
   */
  record NodeContext(
      Path folder, String cluster, int scanMax, Consumer<String> warnings, Scope scope) {

    /** Returns this context for another namespace. */
    public NodeContext in(Scope namespace) {
      return new NodeContext(folder, cluster, scanMax, warnings, namespace);
    }

    /** Creates a context that writes warnings to the log. */
    public NodeContext(Path folder, String cluster, int scanMax) {
      this(
          folder,
          cluster,
          scanMax,
          LoggerFactory.getLogger(HistoryProvider.class)::warn,
          Scope.NODE);
    }
  }
}
