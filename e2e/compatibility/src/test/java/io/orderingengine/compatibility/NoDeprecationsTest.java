package io.orderingengine.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a superseded class or member is deleted instead of deprecated. */
final class NoDeprecationsTest {
  private static final Pattern DEPRECATION = Pattern.compile("@(java\\.lang\\.)?[Dd]eprecated\\b");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "core/src/main",
        "core/src/test",
        "in-memory-store/src/main",
        "jdbi-store/src/main",
        "integrations/console/src/main",
        "integrations/jackson/src/main",
        "integrations/shop-import/src/main",
        "integrations/spring-boot-starter/src/main",
        "integrations/stripe/src/main"
      })
  void publishedSourcesDeprecateNothing(String folder) throws IOException {
    List<Path> sources;
    try (Stream<Path> files = Files.walk(Path.of("../..", folder))) {
      sources = files.filter(file -> file.toString().endsWith(".java")).toList();
    }
    List<Path> deprecating = new ArrayList<>();
    for (Path source : sources) {
      if (DEPRECATION.matcher(Files.readString(source)).find()) {
        deprecating.add(source);
      }
    }

    assertThat(sources).isNotEmpty();
    assertThat(deprecating).isEmpty();
  }
}
