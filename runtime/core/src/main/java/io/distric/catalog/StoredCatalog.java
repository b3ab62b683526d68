package io.distric.catalog;

import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.log.CatalogMachine;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;

/** Compiles the newest version in a state of the catalog, without a node. */
public final class StoredCatalog {

  private StoredCatalog() {}

  /**
   * Returns the compiled version. It can have MVEL, because a cluster has accepted it.
   *
   * @throws IOException if it cannot be compiled
   */
  public static ActiveCatalog compile(CatalogMachine machine, InheritedMeaning meaning)
      throws IOException {
    CatalogLanguage language = new DslLanguage(NodeConfig.defaults().ingest(), new Dialects(true));
    CatalogReference reference = new CatalogReference(CatalogService.empty(language));
    CatalogLoader loader =
        new CatalogLoader(
            machine,
            language,
            reference,
            () -> Optional.of(meaning),
            InstantSource.system(),
            _ -> {});
    loader.load();
    if (!loader.isActive(machine.view())) {
      throw new IOException("the catalog cannot be compiled: " + loader.health().detail());
    }
    return reference.get();
  }
}
