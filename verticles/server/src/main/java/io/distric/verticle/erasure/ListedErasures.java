package io.distric.verticle.erasure;

import io.distric.access.Client;
import io.distric.codec.JsonText;
import io.distric.verticle.bulk.OtherActions;
import java.util.List;
import java.util.Optional;

/** Lets the routes of bulk actions list, show and stop erasures. Thread-safe. */
record ListedErasures(ErasureActions erasures) implements OtherActions {

  @Override
  public List<Listed> list(Client client) {
    return erasures.list(client).stream()
        .map(it -> new Listed(it.order().createdAt(), out -> ErasureJson.write(out, it)))
        .toList();
  }

  @Override
  public Optional<JsonText> show(String id, Client client) {
    return erasures.find(id, client).map(it -> ErasureJson.write(new JsonText(1024), it));
  }

  @Override
  public Optional<JsonText> stop(String id, Client client) {
    return erasures.find(id, client).map(it -> ErasureRoutes.json(erasures.stop(it, client)));
  }
}
