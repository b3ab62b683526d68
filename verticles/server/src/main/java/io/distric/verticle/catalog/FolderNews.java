package io.distric.verticle.catalog;

import io.distric.catalog.folder.CatalogFolder;
import io.distric.codec.JsonText;
import io.distric.command.Command.Notice;
import io.distric.command.Command.SetValue;
import io.distric.verticle.running.RunningNamespace;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

/**
 * Publishes the event {@code catalog.rejected} for the watched folder of this node. The cluster
 * stores the reason together with the event, so that a restart or a new leader does not repeat it.
 */
final class FolderNews {

  private static final String KEY = "news/folder/";
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final int REASON_CHARS_MAX = 4_000;

  private final RunningNamespace namespace;
  private final CatalogFolder folder;

  /** The reason at the last check. Faults that last for a single check have no event. */
  private String lastReason = "";

  FolderNews(RunningNamespace namespace, CatalogFolder folder) {
    this.namespace = namespace;
    this.folder = folder;
  }

  void start() {
    namespace.jobs.every("folder-news", PAUSE, this::check);
  }

  private void check() throws InterruptedException {
    String all = folder.rejection();
    String reason = all.substring(0, Math.min(all.length(), REASON_CHARS_MAX));
    if (reason.equals(lastReason)) {
      publish(reason);
    }
    lastReason = reason;
  }

  private void publish(String reason) throws InterruptedException {
    String key = KEY + namespace.identity.nodeId();
    byte[] known = namespace.table.values().get(key);
    byte[] value = reason.getBytes(StandardCharsets.UTF_8);
    if (reason.isEmpty()) {
      if (known != null && folder.isApplied()) {
        namespace.table.putAtLeader(new SetValue(key, null, null));
      }
    } else if (!Arrays.equals(known, value)) {
      namespace.table.putAtLeader(
          new SetValue(key, value, new Notice("catalog.rejected", folder.name(), data(reason))));
    }
  }

  private byte[] data(String reason) {
    JsonText out = new JsonText(256).object();
    out.name("folder").text(folder.name());
    out.name("node_id").text(namespace.identity.nodeId());
    out.name("catalog_version").number(namespace.activeCatalog().version());
    out.name("reason").text(reason);
    return out.endObject().toBytes();
  }
}
