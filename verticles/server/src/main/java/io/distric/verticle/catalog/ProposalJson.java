package io.distric.verticle.catalog;

import io.distric.access.Proposal;
import io.distric.access.Proposal.Status;
import io.distric.catalog.CatalogQueries;
import io.distric.catalog.ProposalDifference;
import io.distric.catalog.change.CatalogOutcome.Waiting;
import io.distric.catalog.change.ProposedEdits;
import io.distric.catalog.item.ItemKey;
import io.distric.codec.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Writes proposals as JSON. */
final class ProposalJson {

  private ProposalJson() {}

  /** Writes a proposal without the end of its object. */
  static JsonText write(JsonText out, Proposal proposal, long now) {
    out.object().name("proposal_id").number(proposal.id());
    out.name("kind").text(proposal.kind().name().toLowerCase(Locale.ROOT));
    out.name("status").text(proposal.status(now).word());
    out.name("who").text(proposal.who());
    out.name("from").text(proposal.from());
    out.name("what").text(proposal.what());
    out.name("catalog_version").number(proposal.catalogVersion());
    out.name("created_at").time(proposal.createdAt());
    out.name("expires_at").time(proposal.expiresAt());
    if (proposal.decision().status() != Status.OPEN) {
      out.name("decided_by").text(proposal.decision().who());
      out.name("decided_at").time(proposal.decision().when());
      out.name("comment").text(proposal.decision().comment());
    }
    return out;
  }

  static void difference(JsonText out, CatalogQueries queries, Proposal proposal) {
    ProposalDifference difference = queries.difference(proposal);
    out.optional("before_source", queries.inRuleLanguage(difference.before()));
    out.optional("after_source", queries.inRuleLanguage(difference.after()));
    out.name("outdated").texts(difference.outdated().stream().map(ItemKey::toString).toList());
    out.name("before").raw(difference.before().strip().getBytes(StandardCharsets.UTF_8));
    out.name("after").raw(difference.after().strip().getBytes(StandardCharsets.UTF_8));
    out.name("descriptors").object();
    difference.descriptors().forEach((id, change) -> out.name(id).text(change));
    out.endObject();
    out.name("items").list();
    if (proposal.content().length > 0) {
      for (ProposedEdits.Edit edit : ProposedEdits.decode(proposal.content()).edits()) {
        out.object().name("kind").text(edit.key().kind().word());
        out.name("id").text(edit.key().id());
        out.name("deleted").bool(edit.item().isEmpty()).endObject();
      }
    }
    out.endList();
  }

  /** Returns the answer for a change that waits for approval. */
  static JsonText waiting(Waiting waiting) {
    JsonText out = new JsonText(1024).object();
    CatalogJson.outcome(out, waiting.change());
    write(out.name("proposal"), waiting.proposal(), waiting.proposal().createdAt()).endObject();
    return out.endObject();
  }
}
