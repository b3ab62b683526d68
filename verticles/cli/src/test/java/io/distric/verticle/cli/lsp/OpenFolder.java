package io.distric.verticle.cli.lsp;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;

/** The documents of an editor that has opened some folders, with their thread. */
final class OpenFolder implements AutoCloseable {

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final OpenDocuments documents = new OpenDocuments(thread, _ -> {});

  OpenFolder(Path... folders) {
    change(it -> it.openFolders(List.of(folders)));
  }

  <T> T ask(Function<OpenDocuments, T> question) {
    return documents.ask(() -> question.apply(documents)).join();
  }

  void change(Consumer<OpenDocuments> change) {
    documents.execute(() -> change.accept(documents));
  }

  DocumentRequests requests() {
    return new DocumentRequests(documents);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
