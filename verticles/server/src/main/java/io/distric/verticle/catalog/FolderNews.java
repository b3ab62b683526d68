package io.distric.verticle.catalog;

import io.distric.catalog.CatalogReference;
import io.distric.catalog.folder.CatalogFolder;
import io.distric.codec.JsonText;
import io.distric.command.Command.Notice;
import io.distric.command.Command.SetValue;
import io.distric.verticle.gateway.ClusterTable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the event {@code catalog.rejected} for the watched folder of this node, on a thread of
 * its own. The cluster stores the reason together with the event, so that a restart or a new leader
 * does not repeat it.
 */
public final class FolderNews implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(FolderNews.class);
  private static final String KEY = "news/folder/";
  private static final long CHECK_MILLIS = 500;
  private static final int REASON_CHARS_MAX = 4_000;

  private final CatalogFolder folder;
  private final CatalogReference catalogs;
  private final ClusterTable table;
  private final String nodeId;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("folder-news").daemon().factory());

  /** The reason at the last check. Faults that last for a single check have no event. */
  private String lastReason = "";

  /** Starts the thread. */
  public FolderNews(
      CatalogFolder folder, CatalogReference catalogs, ClusterTable table, String nodeId) {
    this.folder = folder;
    this.catalogs = catalogs;
    this.table = table;
    this.nodeId = nodeId;
    var _ =
        thread.scheduleWithFixedDelay(
            this::check, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void check() {
    try {
      String all = folder.rejection();
      String reason = all.substring(0, Math.min(all.length(), REASON_CHARS_MAX));
      if (reason.equals(lastReason) && table.isAvailable()) {
        publish(reason);
      }
      lastReason = reason;
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException bug) {
      LOG.error("The event catalog.rejected was not published because of a bug", bug);
    }
  }

  private void publish(String reason) throws InterruptedException {
    String key = KEY + nodeId;
    byte[] known = table.values().get(key);
    byte[] value = reason.getBytes(StandardCharsets.UTF_8);
    if (reason.isEmpty()) {
      if (known != null && folder.isApplied()) {
        table.putAtLeader(new SetValue(key, null, null));
      }
    } else if (!Arrays.equals(known, value)) {
      table.putAtLeader(
          new SetValue(key, value, new Notice("catalog.rejected", folder.name(), data(reason))));
    }
  }

  private byte[] data(String reason) {
    JsonText out = new JsonText(256).object();
    out.name("folder").text(folder.name());
    out.name("node_id").text(nodeId);
    out.name("catalog_version").number(catalogs.get().version());
    out.name("reason").text(reason);
    return out.endObject().toBytes();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
