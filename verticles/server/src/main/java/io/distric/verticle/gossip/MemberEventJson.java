package io.distric.verticle.gossip;

import io.distric.codec.JsonText;
import io.distric.membership.MemberEvent;
import io.distric.membership.MemberProfile;
import io.distric.membership.MemberRole;
import io.distric.verticle.node.HostName;
import java.util.Locale;
import java.util.stream.Collectors;

/** Converts member events to JSON. */
public final class MemberEventJson {

  private MemberEventJson() {}

  /** Returns the type of an event in the event stream. */
  public static String type(MemberEvent event) {
    return switch (event) {
      case MemberEvent.Joined _ -> "node.joined";
      case MemberEvent.Changed _ -> "node.changed";
      case MemberEvent.Suspected _ -> "node.suspected";
      case MemberEvent.Refuted _ -> "node.refuted";
      case MemberEvent.Failed _ -> "node.failed";
      case MemberEvent.Left _ -> "node.left";
      case MemberEvent.PartitionSuspected _ -> "partition.suspected";
      case MemberEvent.PartitionEnded _ -> "partition.healed";
      case MemberEvent.IdentityConflict _ -> "node.conflict";
      case MemberEvent.Incompatible _ -> "node.incompatible";
      case MemberEvent.Departed _ -> "member.departed";
    };
  }

  /** Writes the fields of an event into an open JSON object. */
  public static void fields(JsonText out, MemberEvent event) {
    if (event instanceof MemberEvent.OfMember e) {
      member(out, e.member());
      out.name("incarnation").number(e.incarnation());
    }
    switch (event) {
      case MemberEvent.Joined e -> out.name("again").bool(e.again());
      case MemberEvent.Suspected e -> out.name("accuser").text(e.accuser());
      case MemberEvent.Failed e -> out.name("accuser").text(e.accuser());
      case MemberEvent.Changed _, MemberEvent.Refuted _, MemberEvent.Departed _ -> {}
      case MemberEvent.Left e -> member(out, e.member());
      case MemberEvent.PartitionSuspected e -> partition(out, e);
      case MemberEvent.PartitionEnded e -> {
        out.name("returned").number(e.returned());
        out.name("missing").number(e.missing());
      }
      case MemberEvent.IdentityConflict e -> member(out, e.other());
      case MemberEvent.Incompatible e -> {
        member(out, e.other());
        out.name("protocol_min").number(e.other().protocols().min());
        out.name("protocol_max").number(e.other().protocols().max());
      }
    }
  }

  /** Returns the roles of a member, separated by commas. */
  public static String roles(MemberProfile member) {
    return member.roles().stream().map(MemberEventJson::word).collect(Collectors.joining(","));
  }

  public static String word(MemberRole role) {
    return role.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the HTTP address of a member, or its gossip address if it has no HTTP interface. */
  public static String address(MemberProfile member) {
    return member.endpoints().getOrDefault("http", member.address().toString());
  }

  /** Returns the name of a member's machine; empty if it has not sent one. */
  public static String hostName(MemberProfile member) {
    return HostName.limit(member.endpoints().getOrDefault(MemberProfile.HOST, ""));
  }

  public static void member(JsonText out, MemberProfile member) {
    out.name("node_id").text(member.id());
    out.name("node_type").text(roles(member));
    out.name("address").text(address(member));
    out.name("host_name").text(hostName(member));
    out.name("gossip").text(member.address().toString());
    out.name("zone").text(member.zone());
    out.name("version").text(member.version());
  }

  private static void partition(JsonText out, MemberEvent.PartitionSuspected event) {
    out.name("side").text(event.side().name().toLowerCase(Locale.ROOT));
    out.name("live").number(event.live());
    out.name("missing").texts(event.missing());
    out.name("zones").texts(event.zones());
    out.name("coordinators_live").number(event.coordinatorsLive());
    out.name("coordinators_known").number(event.coordinatorsKnown());
  }
}
