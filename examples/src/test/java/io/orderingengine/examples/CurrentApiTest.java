package io.orderingengine.examples;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.examples.DeprecatedUseScanner.Source;
import io.orderingengine.examples.DeprecatedUseScanner.Use;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that examples, documents, benchmarks and integrations use no deprecated API. Tests may use
 * deprecated API, except in snippets that a document quotes.
 */
final class CurrentApiTest {
  private static final Path ROOT = Path.of("..");
  private static final String STARTER = "integrations/spring-boot-starter/src";

  private static final String CONSOLE = "integrations/console/src";

  /** The source folders to check. Only their main code and {@code src/it} projects are scanned. */
  private static final List<String> PROGRAMS =
      List.of(
          "examples/src",
          "examples/spring-boot-shop/src",
          "examples/payment-providers/src",
          "benchmarks/src",
          "benchmarks/soak/src",
          "integrations/stripe/src",
          CONSOLE,
          STARTER);

  /** The folders whose tests contain the snippets that the documents quote. */
  private static final List<String> SNIPPETS =
      List.of("examples/src/test", "in-memory-store/src/test", "integrations/stripe/src");

  /**
   * The backward-compatibility adapters. They may use the deprecated API, because they exist to
   * support it.
   */
  private static final Set<String> ADAPTERS =
      Stream.concat(
              inStarter("RepaymentHandler", "RepaymentJob").stream(),
              Stream.of(
                  CONSOLE + "/main/java/io/orderingengine/spring/console/DeprecatedPayments.java"))
          .collect(toSet());

  /**
   * The classes that configure the compatibility adapters. They may use only the deprecated names
   * in {@link #WIRING_NAMES}.
   */
  private static final Set<String> WIRING =
      inStarter("OrderingEngineAutoConfiguration", "PendingRefundMetrics", "MaintenanceLifecycle");

  private static final Set<String> WIRING_NAMES = Set.of("RepaymentHandler", "repayments");

  private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^```java\n(.*?)^```$");
  private static final Pattern TYPE =
      Pattern.compile("(?m)^(?:public |final )*(?:class|record|interface|enum) (\\w+)");
  private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]+`");

  private static Set<String> inStarter(String... names) {
    return Stream.of(names)
        .map(name -> STARTER + "/main/java/io/orderingengine/spring/" + name + ".java")
        .collect(toSet());
  }

  @Test
  @Tag("everything")
  void codeUsesNoDeprecatedApi() {
    List<Source> sources = new ArrayList<>();
    PROGRAMS.stream()
        .flatMap(folder -> files(folder, ".java"))
        .filter(file -> !isTest(file) && !file.path().endsWith("-info.java"))
        .forEach(sources::add);
    SNIPPETS.stream()
        .flatMap(folder -> files(folder, ".java"))
        .filter(file -> file.code().contains("// tag" + "::"))
        .forEach(sources::add);
    pages().flatMap(CurrentApiTest::classesOf).forEach(sources::add);
    assertThat(sources)
        .extracting(Source::path)
        .contains("README.md/Shop.java")
        .anyMatch(path -> path.contains("/src/it/"))
        .anyMatch(path -> path.contains("/src/test/java/io/orderingengine/examples/documents/"));

    List<Use> uses = DeprecatedUseScanner.in(sources);
    assertThat(uses)
        .filteredOn(use -> !isExempt(use))
        .filteredOn(use -> !isTest(use.source()) || isInSnippet(use))
        .as("uses of deprecated API")
        .isEmpty();
    assertThat(uses)
        .extracting(use -> use.source().path())
        .as("a class that uses no deprecated API needs no exemption")
        .containsAll(ADAPTERS)
        .containsAll(WIRING);
  }

  @Test
  void docsMentionDeprecatedMethodsOnlyInDeprecationSections() {
    Set<String> names = DeprecatedUseScanner.DEPRECATED_NAMES;
    Pattern deprecated = Pattern.compile("[`.](" + String.join("|", names) + ")[`(]");
    List<String> found = new ArrayList<>();
    for (Source page : pages().toList()) {
      Stream.of(page.code().split("(?m)^(?=#+ )", -1))
          .filter(section -> !section.contains("eprecated"))
          .flatMap(section -> CODE_SPAN.matcher(section).results().map(MatchResult::group))
          .filter(deprecated.asPredicate())
          .forEach(span -> found.add(page.path() + ": " + span));
    }
    assertThat(names).contains("createIfMissing");
    assertThat(found).as("deprecated methods in the text of documents").isEmpty();
  }

  @Test
  void deprecatedUsesAreFoundEvenIfSuppressedOrUnresolved() {
    String code =
        """
        import io.orderingengine.jdbi.Schema;
        import io.orderingengine.order.*;
        @SuppressWarnings("deprecation") @Deprecated
        class Planted extends Unknown {
          void run(io.orderingengine.user.Users users, Unknown bean) {
            users.search("Ada", 20);
            users.search("Ada");
            java.util.function.Consumer<Schema> create = Schema::createIfMissing;
            new ReturnedItem(null, 1, true);
            RepaymentStatus status;
            bean.call(schema -> schema.createIfMissing());
            bean.call(Schema::createIfMissing);
            bean.call(() -> new ReturnedItem(bean.id(), 1, true));
          }
        }
        """;
    var first = new Source("first/Planted.java", "class Planted {}");
    var crashing =
        new Source(
            "second/Crashing.java",
            """
        class Crashing {
          Unknown status(int kind) { return switch (kind) { default -> Unknown.CONFLICT; }; }
          void run(io.orderingengine.jdbi.Schema schema) { schema.createIfMissing(); }
        }
        """);
    var sources =
        List.of(
            first,
            new Source("second/Planted.java", code),
            crashing,
            new Source(
                "third/Later.java", "class Later { io.orderingengine.order.Repayment due; }"));
    assertThat(DeprecatedUseScanner.in(sources))
        .extracting(use -> use.line() + " " + use.name())
        .containsExactlyInAnyOrder(
            "1 Repayment",
            "3 createIfMissing",
            "7 search",
            "8 createIfMissing",
            "9 new ReturnedItem",
            "10 RepaymentStatus",
            "11 createIfMissing",
            "12 createIfMissing",
            "13 new ReturnedItem");
  }

  private static boolean isExempt(Use use) {
    String path = use.source().path();
    return ADAPTERS.contains(path) || (WIRING.contains(path) && WIRING_NAMES.contains(use.name()));
  }

  private static boolean isTest(Source source) {
    return source.path().contains("/src/test/") && !source.path().contains("/src/it/");
  }

  private static boolean isInSnippet(Use use) {
    String before = String.join("\n", use.source().code().lines().limit(use.line()).toList());
    return before.lastIndexOf("// tag" + "::") > before.lastIndexOf("// end" + "::");
  }

  private static Stream<Source> pages() {
    return Stream.concat(files("README.md", ".md"), files("docs", ".md"));
  }

  /**
   * Returns the complete Java classes in a documentation page's code blocks. Each class is padded
   * with blank lines, so that its line numbers match the page.
   */
  private static Stream<Source> classesOf(Source page) {
    List<Source> classes = new ArrayList<>();
    for (MatchResult block : JAVA_BLOCK.matcher(page.code()).results().toList()) {
      String lines = page.code().substring(0, block.start(1)).replaceAll("[^\n]", "");
      TYPE.matcher(block.group(1))
          .results()
          .limit(1)
          .map(type -> page.path() + "/" + type.group(1) + ".java")
          .forEach(path -> classes.add(new Source(path, lines + block.group(1))));
    }
    return classes.stream();
  }

  private static Stream<Source> files(String folder, String suffix) {
    List<Source> sources = new ArrayList<>();
    try (Stream<Path> all = Files.walk(ROOT.resolve(folder))) {
      for (Path file : all.filter(each -> each.toString().endsWith(suffix)).sorted().toList()) {
        String path = ROOT.relativize(file).toString().replace('\\', '/');
        sources.add(new Source(path, Files.readString(file)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return sources.stream();
  }
}
