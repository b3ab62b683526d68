package io.distric.verticle.cli.lsp;

import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.eclipse.lsp4j.ProgressParams;
import org.eclipse.lsp4j.WorkDoneProgressBegin;
import org.eclipse.lsp4j.WorkDoneProgressEnd;
import org.eclipse.lsp4j.WorkDoneProgressNotification;
import org.eclipse.lsp4j.WorkDoneProgressReport;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.jspecify.annotations.Nullable;

/**
 * Tells the editor how far the search for outcomes is, and ends it when its request is cancelled.
 *
 * @param token null if the editor wants no progress
 */
record OutcomeProgress(Consumer<ProgressParams> editor, @Nullable String token, Future<?> request) {

  private static final int STORIES_PER_REPORT = 25;

  void begin() {
    WorkDoneProgressBegin begin = new WorkDoneProgressBegin();
    begin.setTitle("Finding the outcomes");
    send(begin);
  }

  /**
   * Takes the number of stories so far.
   *
   * @throws CancellationException if nobody waits for the result
   */
  void played(int stories) {
    if (request.isCancelled()) {
      throw new CancellationException("the editor has cancelled the search");
    }
    if (stories % STORIES_PER_REPORT == 0) {
      WorkDoneProgressReport report = new WorkDoneProgressReport();
      report.setMessage(stories + " stories played");
      send(report);
    }
  }

  void end() {
    send(new WorkDoneProgressEnd());
  }

  private void send(WorkDoneProgressNotification value) {
    if (token != null) {
      editor.accept(new ProgressParams(Either.forLeft(token), Either.forLeft(value)));
    }
  }
}
