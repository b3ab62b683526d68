package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * The members of a cluster, as one node sees them.
 *
 * @param json the object as the node sent it
 */
public record MemberList(JsonMap json) implements View {

  public List<Member> members() {
    return json.objects("nodes", Member::new);
  }
}
