package io.distric.verticle.members;

import io.distric.api.LiveEvent;
import io.distric.codec.JsonText;
import io.distric.membership.MemberEvent;
import io.distric.membership.MemberNews;
import io.distric.protocol.Addresses;
import io.distric.verticle.gossip.MemberEventJson;
import io.distric.verticle.gossip.MemberLog;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.eventbus.EventBus;
import java.util.function.Consumer;

/**
 * Publishes membership events to the verticles of this node and to event streams, and writes them
 * to the log. Thread-safe.
 *
 * <p>{@link ClusterNews} informs event streams when a node joins, fails or leaves. This class
 * publishes only the other events there.
 */
public final class MemberNewsPublisher implements Consumer<MemberNews> {

  private final EventBus bus;
  private final NodeNews nodes;
  private final MemberLog log = new MemberLog();

  MemberNewsPublisher(EventBus bus, NodeNews nodes) {
    this.bus = bus;
    this.nodes = nodes;
  }

  @Override
  public void accept(MemberNews news) {
    log.accept(news);
    bus.publish(Addresses.MEMBERS, news, Delivery.LOCAL);
    nodes.onMemberEvent(news, System.nanoTime());
    boolean stored = NodeNews.isOfCluster(news.event());
    // Departed is about this node, which is stopping. The other nodes report that it has left.
    if (!stored && !(news.event() instanceof MemberEvent.Departed)) {
      JsonText data = new JsonText(256).object();
      MemberEventJson.fields(data, news.event());
      String type = MemberEventJson.type(news.event());
      bus.publish(
          Addresses.LIVE,
          new LiveEvent(type, news.at(), data.endObject().toBytes()),
          Delivery.LOCAL);
    }
  }
}
