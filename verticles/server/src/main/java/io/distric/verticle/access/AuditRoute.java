package io.distric.verticle.access;

import io.distric.access.AccessState;
import io.distric.access.AuditRecord;
import io.distric.access.NamespaceInfo;
import io.distric.catalog.keys.AccessService;
import io.distric.codec.JsonText;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.PageJson;
import io.distric.verticle.route.Parameters;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the audit log of a namespace. That of {@code default} has the records of all others. */
record AuditRoute(
    AccessService access, AccessRoutes.PendingRecords pending, BlockingReads threads) {

  void list(Call call) {
    int limit = Parameters.limit(call.request());
    String number = call.request().getParam("after");
    long first =
        number == null ? 0 : Parameters.number(number, "'after' is the number of a record");
    boolean newestFirst = Parameters.flag(call.request(), "newest_first");
    long start = Parameters.after(call.request(), newestFirst ? Long.MAX_VALUE : first);
    Set<AuditRecord.Kind> kinds = kinds(call.request().getParam("kind"));
    // Clients that send neither parameter can rely on a chain of hashes without gaps.
    boolean archived = number != null || kinds.size() == 1;
    String namespace = call.client().namespace();
    Function<AccessState, Stream<AuditRecord>> read =
        newestFirst
            ? state -> state.auditBefore(start).takeWhile(record -> record.number() > first)
            : state -> state.auditAfter(start, archived);
    threads.json(call, () -> page(read, kinds, limit, namespace));
  }

  private static Set<AuditRecord.Kind> kinds(@Nullable String word) {
    Set<AuditRecord.Kind> kinds = EnumSet.allOf(AuditRecord.Kind.class);
    kinds.removeIf(kind -> word != null && !kind.word().equals(word));
    if (kinds.isEmpty()) {
      throw RefusedException.badParameter(
          "'kind' must be catalog, keys or action, not '" + word + "'", "kind");
    }
    return kinds;
  }

  private JsonText page(
      Function<AccessState, Stream<AuditRecord>> read,
      Set<AuditRecord.Kind> kinds,
      int limit,
      String namespace)
      throws InterruptedException {
    pending.await();
    JsonText out = new JsonText(4096).object();
    AccessState state = access.state();
    UnaryOperator<AuditRecord> completed = access.originals().withFreeTexts();
    Stream<AuditRecord> records = read.apply(state).filter(record -> kinds.contains(record.kind()));
    return PageJson.end(
        out,
        "records",
        records,
        limit,
        record -> write(out, completed.apply(record), namespace),
        AuditRecord::number);
  }

  private static void write(JsonText out, AuditRecord record, String ofLog) {
    out.object().name("number").number(record.number());
    out.name("created_at").time(record.when());
    out.name("kind").text(record.kind().word());
    String namespace = record.isOfNamespace() ? record.namespace() : ofLog;
    if (!namespace.equals(NamespaceInfo.DEFAULT)) {
      out.name("namespace").text(namespace);
    }
    out.name("who").text(record.who());
    out.name("what").text(record.shown());
    if (!record.details().isEmpty()) {
      if (record.hasFreeText()) {
        out.name("sealed_what").text(record.what());
        out.name("sealed_text").text(record.details().text());
      } else {
        out.name("details").text(record.details().text());
      }
      out.name("details_salt").text(record.details().salt());
    }
    out.name("from").text(record.from());
    out.name("catalog_version").number(record.version());
    out.name("root").text(record.root());
    out.name("audit_previous").text(record.previous());
    out.name("audit_hash").text(record.hash());
    out.endObject();
  }
}
