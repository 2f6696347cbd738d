package io.orderingengine.examples;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.fail;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import io.orderingengine.spi.OrderingStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.Elements;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Finds uses of the engine's deprecated API in Java source. It resolves names with the compiler API
 * instead of reading warnings, so {@code @SuppressWarnings} has no effect.
 *
 * <p>Some calls cannot be resolved, because frameworks such as Spring and Quarkus are not on the
 * class path. These calls are matched by name and argument count.
 */
final class DeprecatedUseScanner {
  private static final List<String> OPTIONS =
      List.of(
          "-proc:none",
          "-implicit:none",
          "--should-stop=ifError=ATTR",
          "--should-stop=ifNoError=ATTR",
          "-cp",
          System.getProperty("java.class.path"));

  private static final List<Method> USER_METHODS =
      PublishedTypes.byModule().values().stream()
          .flatMap(List::stream)
          .filter(type -> !type.getPackageName().equals(OrderingStore.class.getPackageName()))
          .filter(type -> !PublishedTypes.isDeprecated(type))
          .flatMap(type -> Stream.of(type.getMethods()))
          .toList();

  private static final Set<String> DEPRECATED_CALLS =
      onlyDeprecated(method -> method.getName() + "/" + method.getParameterCount());

  /** The method names that are used only by deprecated methods of the public API. */
  static final Set<String> DEPRECATED_NAMES = onlyDeprecated(Method::getName);

  /** A Java file, or a class from a document's code block. */
  record Source(String path, String code) {}

  /** A use of a deprecated type or member. */
  record Use(Source source, int line, String name) {
    @Override
    public String toString() {
      return source.path() + ":" + line + " " + name;
    }
  }

  private DeprecatedUseScanner() {}

  /**
   * Applies {@code key} to each public API method outside the store SPI. Returns the keys that
   * belong only to deprecated methods.
   */
  private static Set<String> onlyDeprecated(Function<Method, String> key) {
    Set<String> current =
        USER_METHODS.stream()
            .filter(m -> !PublishedTypes.isDeprecated(m))
            .map(key)
            .collect(toSet());
    return USER_METHODS.stream().map(key).filter(each -> !current.contains(each)).collect(toSet());
  }

  /**
   * Returns the deprecated API uses in these sources. Sources with the same file name are compiled
   * in separate batches.
   */
  static List<Use> in(List<Source> sources) {
    Map<String, Integer> namesakes = new HashMap<>();
    Map<Integer, List<File>> batches = new HashMap<>();
    for (Source source : sources) {
      String name = source.path().replaceFirst(".*/", "");
      int batch = namesakes.merge(name, 1, Integer::sum);
      batches.computeIfAbsent(batch, unused -> new ArrayList<>()).add(new File(source));
    }
    return batches.values().stream().flatMap(DeprecatedUseScanner::analyze).distinct().toList();
  }

  /**
   * Returns the deprecated API uses in the given files, whose names must be distinct.
   *
   * <p>The compiler can crash on unresolved types (JDK 17 does so in switch expressions). After a
   * crash, the rest of the current file is searched by name only, and a new compiler task analyzes
   * the remaining files.
   */
  private static Stream<Use> analyze(List<File> files) {
    var task =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, diagnostic -> {}, OPTIONS, null, files);
    Map<URI, File> open = new LinkedHashMap<>();
    files.forEach(file -> open.put(file.toUri(), file));
    List<Use> uses = new ArrayList<>();
    for (CompilationUnitTree unit : attribute(task)) {
      File file = open.remove(unit.getSourceFile().toUri());
      new Finder(task, file.source, uses).scan(unit, null);
    }
    return open.isEmpty()
        ? uses.stream()
        : Stream.concat(uses.stream(), analyze(List.copyOf(open.values())));
  }

  /**
   * Resolves the names in the task's files, and returns the files. If the compiler crashes, returns
   * only the files that it had started to analyze.
   */
  private static Iterable<? extends CompilationUnitTree> attribute(JavacTask task) {
    Set<CompilationUnitTree> reached = new LinkedHashSet<>();
    task.addTaskListener(
        new TaskListener() {
          @Override
          public void started(TaskEvent event) {
            if (event.getKind() == TaskEvent.Kind.ANALYZE) {
              reached.add(event.getCompilationUnit());
            }
          }
        });
    try {
      Iterable<? extends CompilationUnitTree> all = task.parse();
      task.analyze();
      return reached.isEmpty() ? fail("the compiler has analyzed nothing") : all;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (IllegalStateException crash) {
      return reached.isEmpty() ? fail("the compiler has analyzed nothing", crash) : reached;
    }
  }

  private static final class File extends SimpleJavaFileObject {
    private final Source source;

    File(Source source) {
      super(URI.create("source:/" + source.path()), Kind.SOURCE);
      this.source = source;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return source.code();
    }
  }

  private static final class Finder extends TreePathScanner<Void, Void> {
    private final Trees trees;
    private final Elements elements;
    private final Source source;
    private final List<Use> uses;

    Finder(JavacTask task, Source source, List<Use> uses) {
      this.trees = Trees.instance(task);
      this.elements = task.getElements();
      this.source = source;
      this.uses = uses;
    }

    @Override
    public Void visitImport(ImportTree tree, Void unused) {
      return null;
    }

    @Override
    public Void visitIdentifier(IdentifierTree tree, Void unused) {
      check(tree);
      return null;
    }

    @Override
    public Void visitMemberSelect(MemberSelectTree tree, Void unused) {
      if (!tree.getIdentifier().contentEquals("class")) {
        check(tree);
      }
      return super.visitMemberSelect(tree, null);
    }

    @Override
    public Void visitMemberReference(MemberReferenceTree tree, Void unused) {
      check(tree);
      String name = tree.getName().toString();
      if (!isMethod(getCurrentPath()) && DEPRECATED_NAMES.contains(name)) {
        add(tree, name);
      }
      return super.visitMemberReference(tree, null);
    }

    @Override
    public Void visitNewClass(NewClassTree tree, Void unused) {
      check(tree);
      return super.visitNewClass(tree, null);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree tree, Void unused) {
      if (tree.getMethodSelect() instanceof MemberSelectTree method
          && DEPRECATED_CALLS.contains(method.getIdentifier() + "/" + tree.getArguments().size())
          && !isMethod(new TreePath(getCurrentPath(), method))) {
        add(method, method.getIdentifier().toString());
      }
      return super.visitMethodInvocation(tree, null);
    }

    private boolean isMethod(TreePath path) {
      return trees.getElement(path) instanceof ExecutableElement;
    }

    private void check(Tree tree) {
      Element used = trees.getElement(getCurrentPath());
      if (used != null && used.asType().getKind() != TypeKind.ERROR && isDeprecated(used)) {
        String name = used.getSimpleName().toString();
        add(
            tree,
            name.equals("<init>") ? "new " + used.getEnclosingElement().getSimpleName() : name);
      }
    }

    private boolean isDeprecated(Element used) {
      boolean isMarked =
          elements.isDeprecated(used)
              || (used.getEnclosingElement() instanceof TypeElement type
                  && elements.isDeprecated(type));
      return isMarked && elements.getPackageOf(used).toString().startsWith("io.orderingengine");
    }

    private void add(Tree tree, String name) {
      CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
      long end = trees.getSourcePositions().getEndPosition(unit, tree);
      if (end >= 0) { // compiler-generated trees have no position
        uses.add(new Use(source, (int) unit.getLineMap().getLineNumber(end), name));
      }
    }
  }
}
