package io.distric.verticle.backup;

import io.distric.api.ClusterJson;
import io.distric.api.ClusterStatus;
import io.distric.codec.JsonText;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;

/** The route that ends the hold of a restored cluster. */
record ReleaseRoute(ClusterHold hold, BlockingReads threads) implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("releaseCluster", call -> threads.json(call, this::release));
  }

  private JsonText release() {
    Changed<ClusterStatus> released = hold.release();
    JsonText out = new JsonText(1024);
    ClusterJson.status(out, released.value());
    return PositionJson.add(out, released.position());
  }
}
