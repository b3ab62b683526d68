package io.distric.catalog.folder;

import static io.distric.catalog.CatalogHarness.bundle;
import static io.distric.catalog.CatalogHarness.folder;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.item.DslLanguage;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.replica.ReplicaGroup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the watched folder of a node that has not yet applied the last change of another node. */
final class OutdatedFolderTest {

  private static final String FIRST = "workflows: [{id: a, tasks: [{id: t, task: core.noop}]}]";
  private static final String SECOND = "workflows: [{id: a, tasks: [{id: u, task: core.noop}]}]";

  private final CatalogHarness leader = harness();
  private final CatalogHarness follower = harness();

  private static CatalogHarness harness() {
    return new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));
  }

  @BeforeEach
  void connect() {
    leader.done(folder(FIRST));
    leader.group.replay(follower.machine);
    follower.group.addMember("b");
    follower.group.before(() -> leader.group.replay(follower.machine));
  }

  @AfterEach
  void close() {
    leader.close();
    follower.close();
  }

  @Test
  void shouldApplyFilesThatEqualAnOldVersion() {
    // given
    leader.done(folder(SECOND));

    // when
    Done done = follower.done(folder(FIRST));

    // then
    assertEquals(3, done.catalogVersion());
  }

  @Test
  void shouldAcceptFilesThatUseAWorkflowWhichThisNodeDoesNotKnowYet() {
    // given
    leader.done(bundle("workflows: [{id: b, tasks: [{id: t, task: core.noop}]}]"));

    // when
    Done done =
        follower.done(folder(FIRST, "rules: [{id: r, when: x > 1, actions: [{workflow: b}]}]"));

    // then
    assertEquals(3, done.catalogVersion());
  }

  @Test
  void shouldAskForARetryIfTheLeaderDoesNotAnswer() {
    // given
    follower.group.failWith(() -> new ReplicaGroup.NotLeadingException("no leader"));

    // when
    Problem refused = follower.refused(folder(FIRST));

    // then
    assertTrue(refused.retryAfterSeconds() > 0, refused::detail);
  }
}
