package io.orderingengine.examples;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A program that was written against an earlier version compiles and links with this one. The files
 * under {@code released} are the {@code docs/api} of those versions, and never change.
 */
final class ReleasedApiTest {
  private static final Path NOW = Path.of("..", "docs", "api");
  private static final Path RELEASED = Path.of("src", "test", "resources", "released");

  /** What hosts implement: a method that is added needs a default. */
  private static final List<String> IMPLEMENTED_BY_HOSTS =
      List.of(
          "io.orderingengine.event.OrderingEventHandler",
          "io.orderingengine.jdbi.HostConnection",
          "io.orderingengine.monitoring.EngineListener",
          "io.orderingengine.spi.OrderingStore",
          "io.orderingengine.spi.Rows",
          "io.orderingengine.spi.StoreQueries",
          "io.orderingengine.value.Rejection");

  static List<Path> released() throws IOException {
    return files(RELEASED);
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("released")
  void everythingIsStillThere(Path then) throws IOException {
    Map<String, Set<String>> now = types(files(NOW));
    types(List.of(then))
        .forEach(
            (type, members) -> {
              assertThat(now).as("public types").containsKey(type);
              assertThat(names(now.get(type))).as("%s", type).containsAll(names(members));
              if (IMPLEMENTED_BY_HOSTS.contains(type)) {
                assertThat(now.get(type))
                    .as("%s, which hosts implement: what is new has a default", type)
                    .filteredOn(member -> !names(members).contains(name(member)))
                    .allMatch(member -> member.matches("(default|static) .*"));
              }
            });
  }

  /** The members of each type, and its supertypes. */
  private static Map<String, Set<String>> types(List<Path> files) throws IOException {
    Map<String, Set<String>> types = new TreeMap<>();
    for (Path file : files) {
      for (String type : Files.readString(file).split("\n\n", -1)) {
        List<String> lines = type.lines().map(String::strip).toList();
        Set<String> members = new TreeSet<>(lines.subList(2, lines.size()));
        String[] heads = lines.get(1).split(" extends | implements |, | \\{", -1);
        members.addAll(List.of(heads).subList(1, heads.length));
        types.computeIfAbsent(lines.get(0), name -> new TreeSet<>()).addAll(members);
      }
    }
    return types;
  }

  private static Set<String> names(Set<String> members) {
    return members.stream().map(ReleasedApiTest::name).collect(toSet());
  }

  /** A method may get a default. */
  private static String name(String member) {
    return member.replaceFirst("^default ", "");
  }
}
