package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Approval;
import io.distric.client.model.CatalogChange;
import io.distric.client.model.Proposal;
import io.distric.client.model.ProposalReplay;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides about changes of the catalog that need the approval of a second person. */
public final class Proposals {

  private final Transport transport;

  Proposals(Transport transport) {
    this.transport = transport;
  }

  /** Returns whether changes need approval. */
  public Approval approval() {
    return transport.call(Request.get("/proposals"), Approval::new);
  }

  /** Makes approval necessary, or proposes to end this. */
  public Approval requireApproval(boolean required) {
    Request request = Request.post("/catalog/approval").query("required", required);
    return transport.call(request, Approval::new);
  }

  /** Lists the open proposals and the last decisions, newest first. */
  public List<Proposal> list() {
    return transport.list(Request.get("/proposals"), "proposals", Proposal::new);
  }

  /** Reads a proposal with its difference to the catalog. */
  public Proposal get(long id) {
    return transport.call(Request.get("/proposals/{}", id), Proposal::new);
  }

  /** Reports which decisions since a time an open proposal would have changed. Has no effect. */
  public ProposalReplay replay(long id, Instant since) {
    Request request = Request.post("/proposals/{}/replay", id).query("since", since);
    return transport.call(request.repeatable(), ProposalReplay::new);
  }

  /** Does the same without a time-out, and reports the progress about twice a second. */
  public ProposalReplay replay(long id, Instant since, Consumer<ProposalReplay.Progress> progress) {
    Request request =
        Request.post("/proposals/{}/replay", id).query("since", since).query("progress", true);
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                transport.download(request.repeatable()), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonMap json = Json.parseObject(line);
        if (!json.containsKey("percent")) {
          return new ProposalReplay(json);
        }
        progress.accept(new ProposalReplay.Progress(json));
      }
      throw new EOFException("the replay ended without a report");
    } catch (IOException e) {
      throw UnreachableException.noResponse(transport.attempts().url(), e);
    } catch (IllegalArgumentException notFromNode) {
      throw UnreachableException.notANode(transport.attempts().url(), 200);
    }
  }

  /** Applies the change of another author. The comment can be null. */
  public CatalogChange approve(long id, @Nullable String comment) {
    return transport.call(decision(id, "approve", comment), CatalogChange::new);
  }

  /** Does the same with options, such as {@link ChangeOptions#acceptEffects}. */
  public CatalogChange approveWith(long id, ChangeOptions options) {
    return transport.call(
        options.addTo(Request.post("/proposals/{}/approve", id)), CatalogChange::new);
  }

  /** Refuses the change of another author. The comment can be null. */
  public Proposal reject(long id, @Nullable String comment) {
    return transport.call(decision(id, "reject", comment), Proposal::new);
  }

  /** Takes back a change of the caller. The comment can be null. */
  public Proposal withdraw(long id, @Nullable String comment) {
    return transport.call(decision(id, "withdraw", comment), Proposal::new);
  }

  private static Request decision(long id, String verb, @Nullable String comment) {
    return Request.post("/proposals/{}/{}", id, verb).query("comment", comment);
  }
}
