package io.distric.verticle.sources;

import io.distric.codec.JsonText;
import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import io.distric.source.Source;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Route that lists the sources of the node, and the records that were refused.
 *
 * @param sources the sources by their names; can change
 * @param refused returns the refused records of all coordinators
 */
record SourceRoutes(Map<String, Source> sources, Supplier<List<RefusedRecord>> refused)
    implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listSources", this::list);
  }

  private void list(Call call) {
    JsonText out = new JsonText(1024).object();
    out.name("sources").list();
    sources.forEach(
        (name, source) -> {
          out.object().name("name").text(name);
          out.name("state").text(source.state());
          out.name("lag").number(source.lag()).endObject();
        });
    out.endList().name("refused").list();
    for (RefusedRecord record : refused.get()) {
      out.object().name("partition").text(SourceOffset.name(record.part()));
      out.name("offset").number(record.offset());
      out.name("refused_at").time(record.at());
      out.name("error").object().name("code").text(record.code());
      out.name("message").text(record.detail()).endObject().endObject();
    }
    out.endList().endObject();
    HttpResponses.json(call.request(), 200, out);
  }
}
