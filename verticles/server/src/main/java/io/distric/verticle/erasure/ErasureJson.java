package io.distric.verticle.erasure;

import io.distric.codec.JsonText;
import io.distric.command.Erasure;
import java.util.List;

/** Writes erasures as JSON, with the fields that all bulk actions have. */
final class ErasureJson {

  private ErasureJson() {}

  static JsonText write(JsonText out, ErasureActions.Action action) {
    ErasureOrder order = action.order();
    ErasureProgress progress = action.progress();
    Long total = progress.found().get("instances");
    boolean done = order.dryRun() || progress.stage().compareTo(ErasureProgress.Stage.HIDING) > 0;
    out.object().name("bulk_action_id").text(order.id());
    out.name("action").text("erase").name("filter").object().endObject();
    out.name("dry_run").bool(order.dryRun()).name("rate").number(0);
    out.name("status").text(progress.state().word());
    out.optional("message", progress.message().isEmpty() ? null : progress.message());
    out.name("created_by").text(order.sender().client().who());
    out.optional("stopped_by", action.stoppedBy());
    out.name("created_at").time(order.createdAt());
    out.name("ended_at").timeOrNothing(progress.endedAt());
    if (total != null) {
      out.name("total").number(total);
    }
    out.name("done").number(done && total != null ? total : 0);
    out.name("unchanged").number(0).name("refused").number(0).name("unknown").ids(List.of());
    out.name("refusals").list().endList().name("effects").list().endList();
    return details(out.name("erasure"), action).endObject();
  }

  private static JsonText details(JsonText out, ErasureActions.Action action) {
    Erasure erasure = action.order().erasure();
    out.object().name("selector").text(erasure.kind().word());
    out.optional("name", erasure.name().isEmpty() ? null : erasure.name());
    out.name("cancel").bool(action.order().cancels());
    out.name("stage").text(action.progress().stage().word());
    out.name("found").object();
    action.progress().found().forEach((name, count) -> out.name(name).number(count));
    out.endObject().name("not_erased").list();
    for (ErasureProgress.Note note : action.progress().notes()) {
      out.object().name("kind").text(note.kind()).name("message").text(note.message());
      out.name("count").number(note.count()).name("examples").ids(note.examples()).endObject();
    }
    return out.endList().name("waiting_for").texts(action.waitingFor()).endObject();
  }
}
