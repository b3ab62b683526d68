package io.distric.architecture;

import static java.util.Objects.requireNonNull;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.SynchronizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a Java file that {@link TidyTest} checks. The JDK's parser finds them.
 *
 * @param constants number of enum constants and static final fields
 * @param undocumented public types without Javadoc
 * @param uses calls as {@code Thread.sleep(10)}, creations as {@code new Thread(}, fields of other
 *     types as {@code System.out}, seeds in variables and of generators as {@code seed(1)}, and
 *     {@code synchronized}
 */
record JavaText(
    String path,
    long lines,
    int constants,
    List<Part> types,
    List<Part> undocumented,
    List<Method> methods,
    List<Part> uses) {

  record Part(String text, long line) {}

  record Method(String name, long line, long lines) {}

  static List<JavaText> parse(Map<String, String> textByPath) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<InMemory> files = new ArrayList<>();
    textByPath.forEach((path, text) -> files.add(new InMemory(path, text)));
    List<String> options = List.of("--release", "25", "-proc:none");
    JavacTask task =
        (JavacTask) compiler.getTask(null, null, problem -> {}, options, null, List.copyOf(files));
    try {
      Trees trees = Trees.instance(task);
      List<JavaText> parsed = new ArrayList<>();
      for (CompilationUnitTree unit : task.parse()) {
        parsed.add(read(unit, textByPath, trees));
      }
      return parsed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JavaText read(
      CompilationUnitTree unit, Map<String, String> textByPath, Trees trees) {
    String path = unit.getSourceFile().toUri().getPath().substring(1);
    List<String> lines = requireNonNull(textByPath.get(path)).lines().map(String::strip).toList();
    Collector collector = new Collector(unit, trees);
    collector.scan(new TreePath(unit), null);
    return new JavaText(
        path,
        lines.size(),
        collector.constants,
        collector.types,
        collector.undocumented,
        collector.methods,
        collector.uses);
  }

  private static final class Collector extends TreePathScanner<@Nullable Void, @Nullable Void> {
    private final CompilationUnitTree unit;
    private final Trees trees;
    private final SourcePositions positions;
    private final List<Part> types = new ArrayList<>();
    private final List<Part> undocumented = new ArrayList<>();
    private final List<Method> methods = new ArrayList<>();
    private final List<Part> uses = new ArrayList<>();
    private int constants;

    Collector(CompilationUnitTree unit, Trees trees) {
      this.unit = unit;
      this.trees = trees;
      positions = trees.getSourcePositions();
    }

    @Override
    public @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
      if (!type.getSimpleName().isEmpty()) {
        Part part = new Part(type.getSimpleName().toString(), firstLine(type));
        types.add(part);
        if (isPublic(getCurrentPath()) && trees.getDocComment(getCurrentPath()) == null) {
          undocumented.add(part);
        }
      }
      return super.visitClass(type, null);
    }

    /** Returns whether the type and all types that contain it are public. */
    private static boolean isPublic(TreePath path) {
      Tree outer = path.getParentPath().getLeaf();
      boolean declared =
          ((ClassTree) path.getLeaf()).getModifiers().getFlags().contains(Modifier.PUBLIC);
      return switch (outer) {
        case CompilationUnitTree _ -> declared;
        case ClassTree type ->
            (declared || type.getKind() == Tree.Kind.INTERFACE) && isPublic(path.getParentPath());
        default -> false;
      };
    }

    @Override
    public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
      if (method.getModifiers().getFlags().contains(Modifier.SYNCHRONIZED)) {
        uses.add(new Part("synchronized", firstLine(method)));
      }
      if (method.getBody() != null) {
        long first = firstLine(method);
        String name = method.getName().toString();
        methods.add(new Method(name, first, lastLine(method.getBody()) - first + 1));
      }
      return super.visitMethod(method, null);
    }

    @Override
    public @Nullable Void visitVariable(VariableTree variable, @Nullable Void unused) {
      if (variable.getModifiers().getFlags().containsAll(Set.of(Modifier.STATIC, Modifier.FINAL))) {
        constants++;
      }
      if (variable.getName().toString().toLowerCase(Locale.ROOT).contains("seed")) {
        uses.add(new Part("seed(" + variable.getInitializer() + ")", firstLine(variable)));
      }
      return super.visitVariable(variable, null);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
      uses.add(new Part(call.toString(), firstLine(call)));
      return super.visitMethodInvocation(call, null);
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree creation, @Nullable Void unused) {
      uses.add(new Part("new " + creation.getIdentifier() + "(", firstLine(creation)));
      if (creation.getIdentifier().toString().matches("(java\\.util\\.)?(Splittable)?Random")) {
        uses.add(new Part("seed(" + creation.getArguments() + ")", firstLine(creation)));
      }
      return super.visitNewClass(creation, null);
    }

    @Override
    public @Nullable Void visitMemberSelect(MemberSelectTree select, @Nullable Void unused) {
      uses.add(new Part(select.toString(), firstLine(select)));
      return super.visitMemberSelect(select, null);
    }

    @Override
    public @Nullable Void visitSynchronized(SynchronizedTree block, @Nullable Void unused) {
      uses.add(new Part("synchronized", firstLine(block)));
      return super.visitSynchronized(block, null);
    }

    private long firstLine(Tree tree) {
      return unit.getLineMap().getLineNumber(positions.getStartPosition(unit, tree));
    }

    private long lastLine(Tree tree) {
      return unit.getLineMap().getLineNumber(positions.getEndPosition(unit, tree) - 1);
    }
  }

  private static final class InMemory extends SimpleJavaFileObject {
    private final String text;

    InMemory(String path, String text) {
      super(URI.create("memory:///" + path.replace(" ", "%20")), JavaFileObject.Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }
}
