package io.distric.verticle.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.CalledAddress;
import io.distric.replica.Member;
import io.distric.verticle.link.names.Claim;
import io.distric.verticle.reach.AddressChanges.Decision;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AddressChangesTest {

  private static final String OLD = "old:7600";
  private static final String NEW = "[fd00::1]:7600";
  private static final CalledAddress ABANDONED = new CalledAddress(OLD, OLD, true);
  private static final Claim LISTED = new Claim("n3", NEW, true);
  private static final Claim UNLISTED = new Claim("n3", NEW, false);
  private static final Decision NOTHING = new Decision(List.of(), List.of());
  private static final Decision ADOPTED = new Decision(List.of(new Member("n3", NEW)), List.of());

  private final Set<String> added = new HashSet<>();
  private final AddressChanges changes = new AddressChanges("n1", added::contains);
  private boolean isAgreed = true;

  @Test
  void shouldAdoptAListedAddressWhenTheOldOneIsAbandoned() {
    assertEquals(ADOPTED, lasting(ABANDONED, UNLISTED, LISTED));
  }

  @Test
  void shouldWaitUntilAnAddressWasStatedWithoutABreak() {
    // given
    long second = AddressChanges.ADOPT_AFTER.toNanos();
    assertEquals(NOTHING, update(0, ABANDONED, LISTED));
    assertEquals(NOTHING, update(1, ABANDONED));

    // when, then
    assertEquals(NOTHING, update(second, ABANDONED, LISTED));
    assertEquals(ADOPTED, update(2 * second, ABANDONED, LISTED));
  }

  @Test
  void shouldAdoptAnUnlistedAddressOnlyForTheAddedNode() {
    // given
    added.add("n2");
    assertEquals(doubt(false), lasting(ABANDONED, UNLISTED));

    // when
    added.add("n3");

    // then
    assertEquals(ADOPTED, lasting(ABANDONED, UNLISTED));
  }

  @Test
  void shouldAdoptNothingWhileTheMemberAnswersAtItsOldAddress() {
    added.add("n3");
    assertEquals(doubt(true), lasting(new CalledAddress(OLD, OLD, false), LISTED));
  }

  @Test
  void shouldAdoptNothingWhileACoordinatorStatesTheOldAddress() {
    added.add("n3");
    assertEquals(doubt(true), lasting(ABANDONED, LISTED, new Claim("n3", OLD, false)));
  }

  @Test
  void shouldPreferTheListedOfTwoNewAddressesButNotGuess() {
    Claim copy = new Claim("n3", "copy:7600", false);
    assertEquals(ADOPTED.moved(), lasting(ABANDONED, copy, LISTED).moved());

    added.add("n3");
    assertEquals(List.of(), lasting(ABANDONED, copy, UNLISTED).moved());
  }

  @Test
  void shouldLeaveASecondNameOfTheSamePortAloneWhileTheFirstWorks() {
    assertEquals(NOTHING, lasting(new CalledAddress(OLD, NEW, false), LISTED));
    assertEquals(NOTHING, lasting(new CalledAddress(OLD, "", false), LISTED));
    assertEquals(ADOPTED, lasting(new CalledAddress(OLD, NEW, true), LISTED));
  }

  @Test
  void shouldWaitForTheOthersUnlessTheNodeIsAdded() {
    // given
    isAgreed = false;
    assertEquals(doubt(false), lasting(ABANDONED, LISTED));
    assertEquals(ADOPTED.moved(), changes.wanted());

    // when
    added.add("n3");

    // then
    assertEquals(ADOPTED, lasting(ABANDONED, LISTED));
  }

  @Test
  void shouldAgreeOnlyIfNoLogCanGetAMajorityWithTheOldAddress() {
    Member moved = new Member("n3", NEW);
    List<Member> five = Stream.of(1, 2, 3, 4, 5).map(n -> new Member("n" + n, OLD)).toList();
    List<Member> three = five.subList(0, 3);
    List<Member> replaced = List.of(five.get(0), five.get(1), moved);

    assertFalse(changes.isAgreed(moved, List.of(three), _ -> false));
    assertTrue(changes.isAgreed(moved, List.of(three), "n2"::equals));
    assertFalse(changes.isAgreed(moved, List.of(five), "n4"::equals));
    assertTrue(changes.isAgreed(moved, List.of(five), it -> !it.equals("n2")));
    assertFalse(changes.isAgreed(moved, List.of(five, three), it -> !it.equals("n2")));
    assertTrue(changes.isAgreed(moved, List.of(five.subList(0, 2)), _ -> false));
    // The others can have adopted another address than the one in the log.
    assertFalse(changes.isAgreed(moved, List.of(replaced), _ -> false));
  }

  @Test
  void shouldIgnoreTheClaimsOfOtherNodes() {
    assertEquals(NOTHING, lasting(ABANDONED, new Claim("n2", NEW, true)));
  }

  private static Decision doubt(boolean twice) {
    return new Decision(List.of(), List.of(new AddressDoubt("n1", "n3", OLD, NEW, twice)));
  }

  private Decision lasting(CalledAddress called, Claim... claims) {
    update(0, called, claims);
    return update(AddressChanges.REPORT_AFTER.toNanos(), called, claims);
  }

  private Decision update(long now, CalledAddress called, Claim... claims) {
    return changes.update(Map.of("n3", called), List.of(claims), _ -> isAgreed, now);
  }
}
