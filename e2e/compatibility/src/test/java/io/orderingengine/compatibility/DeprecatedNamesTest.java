package io.orderingengine.compatibility;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the text of the documents for deprecated methods. The compiler checks their snippets. */
final class DeprecatedNamesTest {
  private static final Path ROOT = Path.of("..", "..");
  private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]+`");

  @Test
  void docsMentionDeprecatedMethodsOnlyInDeprecationSections() throws IOException {
    Set<String> names = namesOfOnlyDeprecatedMethods();
    Pattern deprecated = Pattern.compile("[`.](" + String.join("|", names) + ")[`(]");
    List<String> found = new ArrayList<>();
    for (Path page : pages()) {
      Stream.of(Files.readString(page).split("(?m)^(?=#+ )", -1))
          .filter(section -> !section.contains("eprecated"))
          .flatMap(section -> CODE_SPAN.matcher(section).results().map(MatchResult::group))
          .filter(deprecated.asPredicate())
          .forEach(span -> found.add(page + ": " + span));
    }

    assertThat(names).contains("createIfMissing");
    assertThat(found).as("deprecated methods in the text of documents").isEmpty();
  }

  private static Set<String> namesOfOnlyDeprecatedMethods() {
    Map<Boolean, Set<String>> byDeprecation =
        PublishedTypes.forApplications()
            .filter(type -> !PublishedTypes.isDeprecated(type))
            .flatMap(type -> Stream.of(type.getMethods()))
            .collect(
                partitioningBy(PublishedTypes::isDeprecated, mapping(Method::getName, toSet())));
    Set<String> names = new HashSet<>(byDeprecation.get(true));
    names.removeAll(byDeprecation.get(false));
    return names;
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(Stream.of(ROOT.resolve("README.md")), docs)
          .filter(file -> file.toString().endsWith(".md"))
          .toList();
    }
  }
}
