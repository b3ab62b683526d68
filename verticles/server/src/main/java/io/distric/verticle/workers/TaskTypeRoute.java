package io.distric.verticle.workers;

import io.distric.catalog.tasks.KnownType;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.codec.JsonText;
import io.distric.task.api.TaskSignature;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import java.util.Locale;

/** The route that lists the task types of workers with their parameters. */
record TaskTypeRoute(TaskTypes types, BlockingReads reads) implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listTaskTypes", call -> reads.json(call, this::list));
  }

  private JsonText list() {
    JsonText out = new JsonText(4096).object().name("task_types").list();
    types.known().forEach(type -> write(out, type));
    return out.endList().endObject();
  }

  private static void write(JsonText out, KnownType type) {
    out.object().name("task_type").text(type.type());
    out.name("built_in").bool(type.builtIn());
    out.name("workers").number(type.workers());
    out.name("consistent").bool(type.consistent());
    TaskSignature signature = type.signature();
    out.name("signature");
    if (signature == null) {
      out.nothing();
    } else {
      write(out, signature);
    }
    out.endObject();
  }

  private static void write(JsonText out, TaskSignature signature) {
    out.object().name("summary").text(signature.summary());
    out.name("parameters").list();
    for (TaskSignature.Parameter parameter : signature.parameters()) {
      out.object().name("name").text(parameter.name());
      out.name("shape").text(parameter.shape().name().toLowerCase(Locale.ROOT));
      out.name("required").bool(parameter.required()).endObject();
    }
    out.endList().name("accepts_others").bool(signature.acceptsOthers());
    if (!signature.results().isEmpty()) {
      out.name("results").list();
      for (TaskSignature.Result result : signature.results()) {
        out.object().name("name").text(result.name());
        out.name("shape").text(result.shape().name().toLowerCase(Locale.ROOT)).endObject();
      }
      out.endList();
    }
    out.endObject();
  }
}
