package io.distric.access;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.Requester;
import io.distric.command.SenderRoles;
import io.distric.command.Starter;
import io.distric.dsl.ast.Sender;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request, identified by its access key, its certificate or single sign-on.
 *
 * @param roles roles of its key
 * @param events filter for the events that it may follow: required values by name, such as {@code
 *     topic}; empty: all
 * @param namedRoles roles that users have named; they give no permission in the API
 * @param displayName name for people to read; differs from {@code name} only for {@link People}
 * @param groupsNote says which groups the provider has sent for a person; empty for other clients
 * @param scope limits what its roles allow
 * @param membership the namespace in which these roles count, and its roles in others
 */
public record Client(
    String name,
    Set<Role> roles,
    Map<String, String> events,
    Set<String> namedRoles,
    String displayName,
    String groupsNote,
    KeyScope scope,
    Membership membership) {

  /** Client name of the messages that workflows send. */
  public static final String WORKFLOWS = Sender.WORKFLOWS;

  /**
   * A client whose key this node cannot check at the moment. It has no roles, and its requests are
   * refused with an error that asks to repeat them.
   */
  public static final Client UNCHECKED = new Client("", Set.of());

  /** The same for an access token of single sign-on. */
  public static final Client UNCHECKED_TOKEN =
      new Client("", Set.of(), Map.of(), Set.of(), "token", "", KeyScope.NONE, Membership.DEFAULT);

  /** Name of clients with the key in the data folder of a node. */
  public static final String WITH_NODE_KEY = "dev";

  /** Name of clients of a node that needs no key. */
  public static final String ANONYMOUS = Starter.ANONYMOUS;

  /** Among the roles of a namespace, this word marks that data is hidden. No role has its form. */
  private static final String HIDES_DATA = "?hide-data";

  public Client {
    // The entrances for the other roles do not hide data, so such a client must not pass them.
    roles =
        scope.hidesData()
            ? roles.stream()
                .filter(Role.WITHOUT_DATA::contains)
                .collect(Collectors.toUnmodifiableSet())
            : Set.copyOf(roles);
    events = Map.copyOf(events);
    namedRoles = Set.copyOf(namedRoles);
  }

  /** A client that is not a person. */
  public Client(String name, Set<Role> roles, Map<String, String> events, Set<String> namedRoles) {
    this(name, roles, events, namedRoles, name, "", KeyScope.NONE, Membership.DEFAULT);
  }

  /** A client without named roles. */
  public Client(String name, Set<Role> roles, Map<String, String> events) {
    this(name, roles, events, Set.of());
  }

  /** A client that may follow all events, if its roles allow this. */
  public Client(String name, Set<Role> roles) {
    this(name, roles, Map.of());
  }

  /** Returns an endpoint or a source, which has only named roles. */
  public static Client named(String name, Collection<String> namedRoles) {
    return new Client(name, Set.of(), Map.of(), Set.copyOf(namedRoles));
  }

  /** Returns the client that has a key of a namespace. */
  public static Client withKey(Token token, String namespace) {
    return new Client(
        token.client(),
        token.roles(),
        Map.of(),
        token.namedRoles(),
        token.client(),
        "",
        token.scope(),
        Membership.only(namespace));
  }

  /** Returns a person or a certificate in {@code default}, with {@link GrantedRole}s. */
  public static Client person(
      String id, String name, Collection<String> roleWords, String groupsNote) {
    Map<String, List<String>> all = new TreeMap<>();
    for (String word : roleWords) {
      GrantedRole granted = GrantedRole.of(word);
      List<String> words = all.computeIfAbsent(granted.namespace(), _ -> new ArrayList<>());
      words.add(granted.role());
      if (granted.hidesData()) {
        words.add(HIDES_DATA);
      }
    }
    all.values().stream()
        .filter(words -> words.contains(HIDES_DATA))
        .forEach(words -> words.removeIf(Client::needsData));
    List<String> here = Objects.requireNonNullElse(all.remove(NamespaceInfo.DEFAULT), List.of());
    return new Client(
            id, Set.of(), Map.of(), Set.of(), name, groupsNote, KeyScope.NONE, Membership.DEFAULT)
        .with(here, new Membership(NamespaceInfo.DEFAULT, all, null));
  }

  private static boolean needsData(String word) {
    return Role.find(word).filter(role -> !Role.WITHOUT_DATA.contains(role)).isPresent();
  }

  private Client with(Collection<String> roleWords, Membership changed) {
    Set<Role> builtIn = EnumSet.noneOf(Role.class);
    Set<String> named = new TreeSet<>();
    roleWords.forEach(word -> Role.find(word).ifPresentOrElse(builtIn::add, () -> named.add(word)));
    if (namedRoles.contains(SenderRoles.UNIDENTIFIED)) {
      named.add(SenderRoles.UNIDENTIFIED);
    }
    boolean hidesData = named.remove(HIDES_DATA);
    return new Client(
        name,
        builtIn,
        events,
        named,
        displayName,
        groupsNote,
        scope.hidingData(hidesData),
        changed);
  }

  /** Returns whether it may not read data, such as inputs, results and error texts. */
  public boolean hidesData() {
    return scope.hidesData();
  }

  /** Returns the name of the namespace in which its roles count. */
  public String namespace() {
    return membership.namespace();
  }

  /** Returns whether the client is an admin of {@code default}, who may use all namespaces. */
  public boolean administersCluster() {
    return rolesIn(NamespaceInfo.DEFAULT).contains(Role.ADMIN.word());
  }

  /** Returns whether the client has a built-in role in a namespace, or administers the cluster. */
  public boolean mayUse(String other) {
    return hasBuiltInRole(other) || administersCluster();
  }

  /** Returns the namespace of its requests that name none: its only one, else {@code default}. */
  public String home() {
    if (membership.others().isEmpty()) {
      return namespace();
    }
    List<String> all = namespaces();
    return all.size() == 1 ? all.getFirst() : NamespaceInfo.DEFAULT;
  }

  /** Returns the namespaces in which it has a built-in role, sorted. */
  public List<String> namespaces() {
    return allRoles().keySet().stream().filter(this::hasBuiltInRole).toList();
  }

  /** Returns its roles in all namespaces, in a form that {@link #person} reads. */
  public List<String> grantedRoles() {
    List<String> words = new ArrayList<>();
    allRoles()
        .forEach(
            (other, all) ->
                all.forEach(role -> words.add(new GrantedRole(other, role, false).word())));
    return words;
  }

  /** Returns whether the client has one of some roles in any namespace. */
  public boolean hasAnywhere(Set<Role> any) {
    return allRoles().values().stream()
        .flatMap(List::stream)
        .anyMatch(word -> Role.find(word).filter(any::contains).isPresent());
  }

  /**
   * Returns the client with only its roles in a namespace. Without a role there, the result is
   * refused with an error that names its namespaces.
   */
  public Client in(String other) {
    boolean same = other.equals(namespace());
    if ((same && !roles.isEmpty()) || isUnchecked() || membership.refusal() != null) {
      return this;
    }
    if (!mayUse(other) && !(same && namespaces().isEmpty())) {
      return refused(other, outside(other));
    }
    Map<String, List<String>> others = allRoles();
    List<String> words =
        new ArrayList<>(Objects.requireNonNullElse(others.remove(other), List.of()));
    if (administersCluster()) {
      rolesIn(NamespaceInfo.DEFAULT).stream()
          .filter(word -> Role.find(word).isPresent())
          .forEach(words::add);
    }
    return with(words, new Membership(other, others, null));
  }

  /** Returns the client in a namespace without any role, and with the reason for this. */
  public Client refused(String other, Problem reason) {
    Map<String, List<String>> all = allRoles();
    return with(List.of(), new Membership(other, all, reason));
  }

  /** Returns whether the client may not make its request in its namespace, whatever it asks for. */
  public boolean isOutside() {
    return membership.refusal() != null;
  }

  private Problem outside(String other) {
    List<String> own = namespaces();
    String advice =
        own.size() > 1
            ? "choose one of them with the header Namespace or --namespace"
            : "use a key or a role of that namespace";
    if (other.equals(NamespaceInfo.DEFAULT)) {
      advice +=
          ". Changes of the cluster or of a namespace's limits and placement need an admin of the"
              + " cluster";
    }
    return ProblemCode.WRONG_NAMESPACE.problem(
        "the request is for the namespace '%s', but '%s' has roles only in %s; %s"
            .formatted(VisibleText.of(other), who(), own, advice));
  }

  private Map<String, List<String>> allRoles() {
    Map<String, List<String>> all = new TreeMap<>(membership.others());
    List<String> here = new ArrayList<>(roleWords());
    if (hidesData()) {
      here.add(HIDES_DATA);
    }
    all.putIfAbsent(namespace(), here);
    return all;
  }

  private List<String> rolesIn(String other) {
    List<String> words = membership.others().get(other);
    if (words != null) {
      return words;
    }
    return other.equals(namespace()) ? roleWords() : List.of();
  }

  private boolean hasBuiltInRole(String other) {
    return rolesIn(other).stream().anyMatch(word -> Role.find(word).isPresent());
  }

  /** Returns whether this node could not check the key or the token of the client. */
  public boolean isUnchecked() {
    return equals(UNCHECKED) || equals(UNCHECKED_TOKEN);
  }

  /**
   * Returns whether an open stream may continue.
   *
   * @param client its client after another check of the key; null if the key is invalid
   */
  public static boolean isStillValid(@Nullable Client client) {
    return client != null && !client.isOutside();
  }

  /** Returns the client as the audit log shows it. */
  public String who() {
    if (namedRoles.contains(SenderRoles.UNIDENTIFIED)) {
      return People.unidentified(name, displayName);
    }
    return People.isPerson(name) ? People.who(name, displayName) : name;
  }

  /** Returns its built-in and named roles as users write them. */
  public List<String> shownRoles() {
    return SenderRoles.shown(roleWords());
  }

  /** Returns its roles for the engine, which include {@link SenderRoles#UNIDENTIFIED}. */
  public List<String> roleWords() {
    return Role.words(roles, namedRoles);
  }

  /** Returns the client as the workflow engine sees it. */
  public Requester requester() {
    return new Requester(name, roleWords());
  }

  /** Returns whether the client has one of some roles. */
  public boolean has(Set<Role> any) {
    return !Collections.disjoint(roles, any);
  }

  /** Returns an error if the client has none of the needed roles, or null. */
  public @Nullable Problem refusal(Set<Role> needed) {
    if (equals(UNCHECKED)) {
      return ProblemCode.NOT_READY.retry(
          "this node cannot check the key, because it is starting or has no connection to the"
              + " leader of the catalog; try again, or use another node",
          1);
    }
    if (equals(UNCHECKED_TOKEN)) {
      return ProblemCode.NOT_READY.retry(
          "this node cannot check the access token, because it has not got the signing key from"
              + " the provider, or the upgrade of the cluster is not finished; try again",
          1);
    }
    if (isOutside()) {
      return membership.refusal();
    }
    if (has(needed)) {
      return null;
    }
    if (hidesData() && Collections.disjoint(needed, Role.WITHOUT_DATA)) {
      return ProblemCode.ROLE_MISSING.problem(
          ("this request needs one of the roles %s, but '%s' may not read data, and so can have"
                  + " only the roles viewer and operator; use another key")
              .formatted(Role.words(needed), who()));
    }
    if (People.isPerson(name)) {
      return ProblemCode.ROLE_MISSING.problem(
          "oidc.roles gives %s the roles [%s], but this request needs one of %s%s"
              .formatted(
                  who(),
                  Role.words(roles),
                  Role.words(needed),
                  groupsNote.isEmpty() ? "" : "; " + groupsNote));
    }
    return ProblemCode.ROLE_MISSING.problem(
        "the key of client '%s' has the roles %s, but this request needs one of %s"
            .formatted(name, Role.words(roles), Role.words(needed)));
  }

  /** Whether a name belongs to an endpoint, to workflows or to a person, and to nobody else. */
  public static boolean isReserved(String name) {
    return name.equals(WORKFLOWS)
        || EndpointClients.endpoint(name) != null
        || People.isPerson(name);
  }
}
