package io.distric.verticle.sources;

import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import io.distric.source.Source;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Routes that list the sources of the node with the refused records, and skip damaged records.
 *
 * @param sources the sources by their names; can change
 * @param refused returns the refused records of all coordinators
 */
record SourceRoutes(Map<String, Source> sources, Supplier<List<RefusedRecord>> refused)
    implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listSources", this::list);
    handlers.on("skipRecords", this::skip);
  }

  private void skip(Call call) {
    String partition = call.pathParam("id");
    long offset = Parameters.number(call.request().getParam("offset"), "offset must be a number");
    for (Source source : sources.values()) {
      Optional<CompletableFuture<Void>> storing = source.skip(partition, offset);
      if (storing.isPresent()) {
        JsonText out = new JsonText(128).object().name("partition").text(partition);
        out.name("offset").number(offset).endObject();
        Future.fromCompletionStage(storing.get(), call.vertx().getOrCreateContext())
            .onSuccess(_ -> HttpResponses.json(call.request(), 200, out))
            .onFailure(
                it ->
                    call.fail(
                        it instanceof CompletionException
                            ? Objects.requireNonNullElse(it.getCause(), it)
                            : it));
        return;
      }
    }
    throw new RefusedException(
        ProblemCode.NOT_POSSIBLE.problem(
            "partition '%s' does not stand at damaged records with offset %d; 'distric source partitions' shows where each partition stands, and why"
                .formatted(partition, offset)));
  }

  private void list(Call call) {
    JsonText out = new JsonText(1024).object();
    out.name("sources").list();
    sources.forEach(
        (name, source) -> {
          out.object().name("name").text(name);
          out.name("state").text(source.state());
          out.name("lag").number(source.lag()).name("partitions").list();
          for (Source.Partition partition : source.partitions()) {
            out.object().name("partition").text(partition.name());
            out.name("offset").number(partition.offset()).name("lag").number(partition.lag());
            out.name("state").text(partition.fault().isEmpty() ? "reads" : partition.fault());
            out.endObject();
          }
          out.endList().endObject();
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
