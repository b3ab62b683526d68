package io.distric.verticle.cli.lsp;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;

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

  /** Returns the edits of a rename by the URIs of their documents, or throws its refusal. */
  Map<String, List<TextEdit>> rename(String uri, int offset, String name) {
    try {
      return ask(it -> new NameRequests(it, uri, offset).rename(name)).getChanges();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof ResponseErrorException refusal ? refusal : failed;
    }
  }

  static String edited(String before, List<TextEdit> edits) {
    String text = before;
    for (TextEdit edit : edits.reversed()) {
      text =
          OpenDocuments.changed(
              text, new TextDocumentContentChangeEvent(edit.getRange(), edit.getNewText()));
    }
    return text;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
