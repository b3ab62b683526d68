package io.distric.verticle.cli.lsp;

import io.distric.dsl.editor.TextLines;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.editor.Workspace.Occurrence;
import io.distric.dsl.editor.names.Rename;
import io.distric.dsl.editor.names.RenameRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.WorkspaceEdit;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;

/**
 * Answers the requests about the name at an offset. A syntax error hides names from the syntax
 * tree, so navigation then also uses the words of the documents. Confined to the thread of the
 * documents.
 */
record NameRequests(OpenDocuments documents, String uri, int offset) {

  boolean isInProject() {
    return !documents.projectOf(uri).files().isEmpty();
  }

  List<Location> definitions() {
    List<Occurrence> found = documents.names(uri).definitions(uri, offset);
    if (!found.isEmpty()) {
      return locations(found.stream());
    }
    return locations(
        documents.workspace(uri).at(uri, offset).stream()
            .map(it -> new Occurrence(it.uri(), it.symbol().nameRange())));
  }

  List<Location> references(boolean withDeclaration) {
    List<Occurrence> found = documents.names(uri).references(uri, offset, withDeclaration);
    return locations(withScanned(found, withDeclaration));
  }

  List<Location> highlights() {
    List<Occurrence> found = documents.names(uri).highlights(uri, offset);
    return locations(withScanned(found, true).filter(it -> it.uri().equals(uri)));
  }

  private Stream<Occurrence> withScanned(List<Occurrence> found, boolean withDeclaration) {
    if (documents.names(uri).syntaxError().isEmpty()) {
      return found.stream();
    }
    Workspace workspace = documents.workspace(uri);
    List<Occurrence> scanned =
        workspace
            .at(uri, offset)
            .map(it -> workspace.occurrences(it, withDeclaration))
            .orElse(List.of());
    return (scanned.size() > found.size() ? scanned : found).stream();
  }

  private List<Location> locations(Stream<Occurrence> found) {
    Map<String, TextLines> lines = new HashMap<>();
    return found
        .map(
            it ->
                new Location(
                    it.uri(),
                    ProtocolTypes.range(
                        lines.computeIfAbsent(it.uri(), documents::lines), it.place())))
        .toList();
  }

  Range prepareRename() {
    try {
      return ProtocolTypes.range(documents.lines(uri), begin().place());
    } catch (RenameRefusedException refusal) {
      throw error(refusal);
    }
  }

  WorkspaceEdit rename(String name) {
    try {
      List<Rename.Change> changes = begin().to(name);
      List<Location> places = locations(changes.stream().map(Rename.Change::at));
      Map<String, List<TextEdit>> edits = new TreeMap<>();
      for (int i = 0; i < changes.size(); i++) {
        edits
            .computeIfAbsent(places.get(i).getUri(), _ -> new ArrayList<>())
            .add(new TextEdit(places.get(i).getRange(), changes.get(i).written()));
      }
      checkLinks(edits.keySet());
      return new WorkspaceEdit(edits);
    } catch (RenameRefusedException refusal) {
      throw error(refusal);
    }
  }

  private Rename begin() throws RenameRefusedException {
    Optional<Map.Entry<Path, String>> unread =
        documents.reload(uri).entrySet().stream().findFirst();
    if (unread.isPresent()) {
      throw new RenameRefusedException(
          "a rename could miss uses, because '%s' %s; correct this, or rename by hand"
              .formatted(unread.get().getKey(), unread.get().getValue()));
    }
    Rename rename = Rename.at(documents.names(uri), uri, offset);
    for (String other : documents.setApart(uri)) {
      rename.checkUnusedIn(documents.names(other));
    }
    return rename;
  }

  /** With symbolic links, a changed file can be outside of the project, or also in another one. */
  private void checkLinks(Set<String> changed) throws RenameRefusedException {
    Project own = documents.projectOf(uri);
    Set<Path> ofOthers =
        documents.projects().stream()
            .filter(project -> !project.root().equals(own.root()))
            .flatMap(project -> project.files().stream())
            .flatMap(file -> realPath(file).stream())
            .collect(Collectors.toSet());
    Optional<Path> root = realPath(own.root());
    for (Path file : changed.stream().flatMap(it -> realPath(it).stream()).toList()) {
      if (ofOthers.contains(file) || root.filter(file::startsWith).isEmpty()) {
        throw new RenameRefusedException(
            "the rename would leave this project, because a link shares '%s'; rename by hand"
                .formatted(file));
      }
    }
  }

  private static Optional<Path> realPath(String address) {
    Optional<Path> path = DistricLanguageServer.path(address);
    try {
      return path.isEmpty() ? path : Optional.of(path.get().toRealPath());
    } catch (IOException notSaved) {
      return Optional.empty();
    }
  }

  private static ResponseErrorException error(RenameRefusedException refusal) {
    return new ResponseErrorException(
        new ResponseError(ResponseErrorCode.InvalidParams, refusal.getMessage(), null));
  }
}
