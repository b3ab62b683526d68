package io.distric.catalog;

import static io.distric.catalog.CatalogHarness.bundle;
import static io.distric.catalog.CatalogHarness.delete;
import static io.distric.catalog.CatalogHarness.folder;
import static io.distric.catalog.CatalogHarness.put;
import static io.distric.catalog.CatalogHarness.rule;
import static io.distric.catalog.CatalogHarness.snapshot;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.distric.access.Approvals;
import io.distric.access.AuditRecord;
import io.distric.access.Proposal;
import io.distric.access.Proposal.Status;
import io.distric.access.ReviewStep;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.CatalogOutcome.Refused;
import io.distric.catalog.change.CatalogOutcome.Waiting;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.log.Author;
import io.distric.catalog.log.CatalogApplied;
import io.distric.catalog.log.CatalogEntry;
import io.distric.catalog.log.CatalogEntryCodec;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.log.DescriptorItem;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.telemetry.Metrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Catalog changes that need the approval of a second person. */
final class ApprovalTest {

  private static final Author ANNA = new Author("anna", "10.0.0.1");
  private static final Author BOB = new Author("bob", "10.0.0.2");

  private final CatalogHarness harness =
      new CatalogHarness(new FakeLanguage(), Map.of("catalog.blobBytes", "1024"));

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldApplyAChangeWhenASecondPersonApprovesIt() throws Exception {
    // given
    harness.done(bundle("rule a 1"));
    require();

    // when
    Waiting waiting = propose(bundle("rule a 2\nrule b 1"));
    long before = harness.version();
    Problem own = refused(approve(1), ANNA);
    Problem shared = refused(approve(1), new Author("dev", ""));
    Problem otherCase = refused(approve(1), new Author("Anna", ""));
    Done done = assertInstanceOf(Done.class, apply(approve(1), BOB));
    Problem again = refused(approve(1), new Author("eve", ""));

    // then
    assertEquals(1, waiting.proposal().id());
    assertEquals(2, waiting.change().changes().size());
    assertEquals(4, harness.registry.counter(Metrics.CATALOG_REFUSED).count(), "without proposals");
    assertEquals(1, before);
    assertEquals(ProblemCode.SECOND_PERSON.code(), own.code());
    assertTrue(otherCase.detail().contains("only in case"), otherCase.detail());
    assertTrue(shared.detail().contains("token create NAME --role approver"), shared.detail());
    assertEquals(2, done.catalogVersion());
    assertEquals("rule a 2", harness.find(rule("a")).content());
    assertEquals(ProblemCode.PROPOSAL_CLOSED.code(), again.code());
    assertTrue(again.detail().startsWith("proposal 1 was approved by 'bob' at "), again.detail());
    assertEquals(
        List.of(
            "test: create rule 'a'",
            "admin: require approval of catalog changes by a second person",
            "anna: propose 1: 2 items",
            "bob: approve proposal 1 by 'anna': 2 items (looks good)"),
        audit());
  }

  @Test
  void shouldRefuseAProposalWhoseItemsHaveChanged() throws Exception {
    // given
    harness.done(bundle("rule a 1\nrule b 1"));
    require();
    propose(put("a", "rule a 2"));
    propose(put("a", "rule a 3"));
    propose(delete(rule("b")));

    // when
    apply(approve(2), BOB);
    Problem outdated = refused(approve(1), BOB);
    apply(approve(3), BOB);

    // then
    assertEquals(ProblemCode.PROPOSAL_OUTDATED.code(), outdated.code());
    assertTrue(outdated.detail().startsWith("rule 'a' changed after proposal 1"));
    assertEquals("rule a 3", harness.find(rule("a")).content());
    assertNull(harness.find(rule("b")));
  }

  @Test
  void shouldDecideOnceIfTwoPersonsApproveAtTheSameMoment() throws Exception {
    // given
    require();
    propose(bundle("rule a 1"));
    try (CatalogService other = harness.service(harness.machine, harness.group, harness.language)) {
      other.caughtUp();

      // when
      var first = harness.service.apply(approve(1), BOB, false);
      var second = other.apply(approve(1), new Author("eve", ""), false);
      List<CatalogOutcome> outcomes =
          List.of(first.get(60, TimeUnit.SECONDS), second.get(60, TimeUnit.SECONDS));

      // then
      assertEquals(1, outcomes.stream().filter(Done.class::isInstance).count(), outcomes::toString);
      assertEquals(1, harness.machine.view().current());
    }
  }

  @Test
  void shouldRefuseAnApprovalIfTheProposalIsClosedAfterItsCheck() throws Exception {
    // given
    require();
    propose(bundle("rule a 1"));
    CatalogEntry rejection = new CatalogEntry.Review(1_000, "eve", "", decide(1, Status.REJECTED));
    harness.atNextClockRead.set(
        () -> harness.group.submit(CatalogEntryCodec.encode(rejection)).join());

    // when
    Problem problem = refused(approve(1), BOB);

    // then
    assertEquals(ProblemCode.PROPOSAL_CLOSED.code(), problem.code());
    assertNull(harness.find(rule("a")));
  }

  @Test
  void shouldRejectWithdrawAndExpireProposals() throws Exception {
    // given
    require();
    propose(bundle("rule a 1"));
    propose(bundle("rule b 1"));
    propose(bundle("rule c 1"));
    AccessService access = harness.service.access();

    // when
    Problem foreign = access.review(BOB, decide(1, Status.WITHDRAWN)).orElseThrow();
    Problem own = access.review(ANNA, decide(1, Status.REJECTED)).orElseThrow();
    Optional<Problem> withdrawn = access.review(ANNA, decide(1, Status.WITHDRAWN));
    Optional<Problem> rejected = access.review(BOB, decide(2, Status.REJECTED));
    harness.now.addAndGet(Duration.ofDays(14).toMillis());
    Problem late = refused(approve(3), BOB);
    access.record(BOB, "cancel instance 1");
    propose(bundle("rule d 1"));

    // then
    assertEquals(ProblemCode.SECOND_PERSON.code(), foreign.code());
    assertEquals(ProblemCode.SECOND_PERSON.code(), own.code());
    assertEquals(Optional.empty(), withdrawn);
    assertEquals(Optional.empty(), rejected);
    assertTrue(late.detail().startsWith("proposal 3 expired at "), late.detail());
    assertEquals(
        List.of(Status.WITHDRAWN, Status.REJECTED, Status.EXPIRED, Status.OPEN),
        approvals().proposals().stream().map(p -> p.decision().status()).toList());
    assertTrue(audit().contains("bob: proposal 2 by 'anna' was rejected: create rule 'b' (no)"));
    assertTrue(audit().contains("cluster: proposal 3 by 'anna' expired: create rule 'c'"));
  }

  @Test
  void shouldShowProposalsThatExpiredDuringARefusedChange() throws Exception {
    // given
    require();
    propose(bundle("rule a 1"));
    long later = harness.now.addAndGet(Duration.ofDays(14).toMillis());
    CatalogEntry.Activate outdated =
        new CatalogEntry.Activate(9, 8, "", 1, later, "bob", "", "", 0, 0, true);

    // when
    Object applied =
        harness
            .group
            .submit(CatalogEntryCodec.encode(new CatalogEntry.ActivateApproved(outdated, 0, "")))
            .get();

    // then
    assertInstanceOf(CatalogApplied.Superseded.class, applied);
    assertEquals(Status.EXPIRED, approvals().proposals().getFirst().decision().status());
  }

  @Test
  void shouldLetOnePersonDisableRulesAndRollBackInAnEmergency() throws Exception {
    // given
    CatalogHarness real =
        new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));
    try (real) {
      real.done(folder("rules: [{id: a, actions: [{emit: x}]}]"));
      real.service.access().review(BOB, new ReviewStep.Require());
      CatalogChange.Disable disable = new CatalogChange.Disable(List.of("a"));

      // when
      CatalogOutcome disabled =
          real.service
              .apply(new CatalogChange.Emergency(disable, "wrong limit"), ANNA, false)
              .get(60, TimeUnit.SECONDS);
      real.done(folder("rules: [{id: a, actions: [{emit: x}]}]"));

      // then
      assertInstanceOf(Done.class, disabled);
      assertTrue(real.find(rule("a")).content().contains("\"enabled\":false"));
      assertEquals(
          "emergency: update rule 'a' (wrong limit)",
          real.service.access().state().audit().getLast().what());
    }
  }

  @Test
  void shouldShowAndApplyChangesOfDescriptorSets() throws Exception {
    // given
    CatalogHarness real =
        new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));
    try (real) {
      real.done(descriptors("shop", "Order"));
      real.service.access().review(BOB, new ReviewStep.Require());

      // when
      real.apply(descriptors("shop", "Invoice"));
      real.apply(descriptors("bank", "Payment"));
      real.apply(delete(new ItemKey(ItemKind.DESCRIPTOR, "shop")));
      List<Map<String, String>> shown =
          real.service.access().state().approvals().proposals().stream()
              .map(proposal -> real.service.queries().difference(proposal).descriptors())
              .toList();
      for (long id = 2; id <= 3; id++) {
        CatalogOutcome approved =
            real.service.apply(approve(id), BOB, false).get(60, TimeUnit.SECONDS);
        assertInstanceOf(Done.class, approved);
      }

      // then
      assertEquals(
          List.of(Map.of("shop", "changed"), Map.of("bank", "added"), Map.of("shop", "removed")),
          shown);
      assertNull(real.find(new ItemKey(ItemKind.DESCRIPTOR, "shop")));
      assertNotNull(real.find(new ItemKey(ItemKind.DESCRIPTOR, "bank")));
    }
  }

  private static CatalogChange descriptors(String id, String type) throws Exception {
    FileDescriptorProto file =
        FileDescriptorProto.newBuilder()
            .setName(id + ".proto")
            .addMessageType(DescriptorProto.newBuilder().setName(type))
            .build();
    byte[] set = FileDescriptorSet.newBuilder().addFile(file).build().toByteArray();
    return new CatalogChange.Put(
        new ItemKey(ItemKind.DESCRIPTOR, id),
        DescriptorItem.source(id, set),
        false,
        OptionalLong.empty());
  }

  @Test
  void shouldKeepTheLatestProposalOfAFolder() throws Exception {
    // given
    require();
    Author author = new Author("folder:rules", "/rules");

    // when
    apply(folder("rule a 1"), author);
    apply(folder("rule a 1"), author);
    apply(folder("rule a 2"), author);
    apply(approve(2), BOB);
    Done unchanged = assertInstanceOf(Done.class, apply(folder("rule a 2"), author));
    apply(folder("rule a 3"), author);
    apply(folder("rule a 2"), author);

    // then
    assertEquals(List.of(), unchanged.changes());
    assertEquals(
        List.of(Status.REPLACED, Status.APPROVED, Status.WITHDRAWN),
        approvals().proposals().stream().map(p -> p.decision().status()).toList());
    assertEquals("folder:rules", harness.find(rule("a")).origin());
  }

  @Test
  void shouldNeedASecondPersonToEndTheApproval() throws Exception {
    // given
    require();
    AccessService access = harness.service.access();
    Proposal.Kind kind = Proposal.Kind.END_OF_APPROVAL;
    access.review(ANNA, new ReviewStep.Propose(kind, 0, "end approval", List.of(), false));

    // when
    Problem own = refused(approve(1), ANNA);
    boolean before = approvals().required();
    apply(approve(1), BOB);
    Done done = assertInstanceOf(Done.class, apply(bundle("rule a 1"), ANNA));

    // then
    assertEquals(ProblemCode.SECOND_PERSON.code(), own.code());
    assertTrue(before);
    assertEquals(1, done.catalogVersion());
  }

  @Test
  void shouldKeepProposalsOverARestart() throws Exception {
    // given
    require();
    propose(bundle("rule a " + "x".repeat(5_000) + "\nrule b 1"));

    // when
    CatalogMachine restored = CatalogHarness.restored(harness.machine);
    CatalogMachine replayed = new CatalogMachine();
    harness.group.replay(replayed);

    // then
    assertArrayEquals(snapshot(harness.machine), snapshot(restored));
    assertArrayEquals(snapshot(harness.machine), snapshot(replayed));
    FakeGroup log = new FakeGroup(restored);
    try (CatalogService service = harness.service(restored, log, harness.language)) {
      service.caughtUp();
      assertInstanceOf(Done.class, service.apply(approve(1), BOB, false).get(60, TimeUnit.SECONDS));
    }
  }

  @Test
  void shouldRejectTheChangeOfACoordinatorThatDoesNotKnowTheRule() throws Exception {
    // given: the rule becomes active while a change is on its way
    harness.done(bundle("rule a 1"));
    harness.group.before(
        () -> {
          harness.group.before(() -> {});
          Author admin = new Author("admin", "");
          CompletableFuture<Object> _ =
              harness.group.submit(
                  CatalogEntryCodec.encode(
                      new CatalogEntry.Review(1, admin.who(), "", new ReviewStep.Require())));
        });

    // when
    CatalogOutcome outcome = apply(bundle("rule a 2"), ANNA);

    // then
    assertInstanceOf(Waiting.class, outcome);
    assertEquals("rule a 1", harness.find(rule("a")).content());
  }

  private void require() throws InterruptedException {
    harness.service.access().review(new Author("admin", ""), new ReviewStep.Require());
  }

  private static ReviewStep decide(long id, Status status) {
    return new ReviewStep.Decide(id, status, "no");
  }

  private static CatalogChange approve(long id) {
    return new CatalogChange.Approve(id, "looks good");
  }

  private Waiting propose(CatalogChange change) throws Exception {
    return assertInstanceOf(Waiting.class, apply(change, ANNA));
  }

  private Problem refused(CatalogChange change, Author author) throws Exception {
    return assertInstanceOf(Refused.class, apply(change, author)).problem();
  }

  private CatalogOutcome apply(CatalogChange change, Author author) throws Exception {
    return harness.service.apply(change, author, false).get(60, TimeUnit.SECONDS);
  }

  private Approvals approvals() {
    return harness.service.access().state().approvals();
  }

  private List<String> audit() {
    List<AuditRecord> audit = harness.service.access().state().audit();
    return audit.stream().map(record -> record.who() + ": " + record.what()).toList();
  }
}
