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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the API is source and binary compatible with earlier releases. The files under {@code
 * released} are those releases' {@code docs/api} snapshots, and must never change.
 */
final class ReleasedApiTest {
  private static final Path NOW = Path.of("..", "docs", "api");
  private static final Path RELEASED = Path.of("src", "test", "resources", "released");
  private static final Path NEWEST_RELEASE = RELEASED.resolve("f8a99715");
  private static final String INTERFACE = "interface";

  /**
   * The interfaces that applications implement. Any new method in them must be a default method.
   */
  private static final List<String> IMPLEMENTED_BY_APPLICATIONS =
      List.of(
          "io.orderingengine.event.OrderingEventHandler",
          "io.orderingengine.jdbi.HostConnection",
          "io.orderingengine.monitoring.EngineListener",
          "io.orderingengine.payment.RefundHandler",
          "io.orderingengine.spi.OrderingStore",
          "io.orderingengine.spi.Rows",
          "io.orderingengine.spi.StoreQueries",
          "io.orderingengine.spring.RepaymentHandler",
          "io.orderingengine.value.Rejection");

  static List<Path> released() throws IOException {
    try (Stream<Path> versions = Files.list(RELEASED)) {
      return versions.toList();
    }
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("released")
  void currentApiIsCompatibleWithEarlierRelease(Path then) throws IOException {
    assertThat(breakingChanges(types(files(then)), types(files(NOW)))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "io.orderingengine.payment.Payments, record(",
    "io.orderingengine.jdbi.imports.ShopImport, (",
    "io.orderingengine.spring.RepaymentHandler, (",
    "io.orderingengine.stripe.StripePayments$Builder, build("
  })
  void detectsRemovedMemberOrType(String type, String member) throws IOException {
    Map<String, Set<String>> then = types(files(RELEASED));
    Map<String, Set<String>> now = types(files(NOW));
    now.get(type).removeIf(each -> each.contains(member));
    assertThat(breakingChanges(then, now)).anyMatch(each -> each.startsWith(type + " has lost "));
    now.remove(type);
    assertThat(breakingChanges(then, now)).contains(type + " is gone");
  }

  /**
   * Applications also decorate the engine's interfaces, so no interface may gain an abstract
   * method.
   */
  @Test
  void noInterfaceHasANewAbstractMethod() throws IOException {
    assertThat(newAbstractMethods(types(files(NOW)))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"OrderingEngine", "order.Orders", "payment.Payments", "payment.PaymentCloser"})
  void detectsNewAbstractMethod(String name) throws IOException {
    Map<String, Set<String>> now = types(files(NOW));
    now.get("io.orderingengine." + name).add("void planted();");
    assertThat(newAbstractMethods(now))
        .singleElement()
        .asString()
        .endsWith(name + ": void planted();");
  }

  private static List<String> newAbstractMethods(Map<String, Set<String>> now) throws IOException {
    Map<String, Set<String>> then = types(files(NEWEST_RELEASE));
    return then.keySet().stream()
        .filter(type -> then.get(type).contains(INTERFACE))
        .flatMap(
            type ->
                now.get(type).stream()
                    .filter(
                        member ->
                            !then.get(type).contains(member)
                                && !member.matches("(default|static) .*"))
                    .map(member -> type + ": " + member))
        .toList();
  }

  @Test
  void detectsNewInterfaceMethodWithoutDefault() throws IOException {
    Map<String, Set<String>> now = types(files(NOW));
    IMPLEMENTED_BY_APPLICATIONS.forEach(type -> now.get(type).add("void planted();"));
    assertThat(breakingChanges(types(files(RELEASED)), now))
        .containsAll(
            IMPLEMENTED_BY_APPLICATIONS.stream()
                .map(type -> type + " needs a default for void planted();")
                .toList());
  }

  /** A new component breaks an application's record patterns, even if the old constructor stays. */
  @Test
  void noRecordHasANewComponent() throws IOException {
    assertThat(widenedRecords(NEWEST_RELEASE, NOW)).isEmpty();
  }

  @Test
  void detectsNewRecordComponent() throws IOException {
    assertThat(widenedRecords(RELEASED.resolve("e1675ddb"), RELEASED.resolve("f8a99715")))
        .containsExactly("io.orderingengine.order.NewShipment");
  }

  private static List<String> widenedRecords(Path earlier, Path later) throws IOException {
    Map<String, Set<String>> then = types(files(earlier));
    Map<String, Set<String>> now = types(files(later));
    return then.keySet().stream()
        .filter(type -> then.get(type).contains("Record"))
        .filter(type -> componentCount(now.get(type)) > componentCount(then.get(type)))
        .toList();
  }

  /** Counts the parameters of the longest constructor, because snapshots do not mark components. */
  private static long componentCount(Set<String> members) {
    return members.stream()
        .filter(member -> member.matches("[\\w$]+\\(.+\\);"))
        .mapToLong(ReleasedApiTest::parameterCount)
        .max()
        .orElse(0);
  }

  private static long parameterCount(String constructor) {
    return constructor.contains("<")
        ? parameterCount(constructor.replaceAll("<[^<>]*>", ""))
        : constructor.chars().filter(each -> each == ',').count() + 1;
  }

  /** Returns the API changes that would break an existing application. */
  private static List<String> breakingChanges(
      Map<String, Set<String>> then, Map<String, Set<String>> now) {
    return then.keySet().stream()
        .flatMap(
            type ->
                now.containsKey(type)
                    ? breakingChanges(type, then.get(type), now.get(type))
                    : Stream.of(type + " is gone"))
        .toList();
  }

  private static Stream<String> breakingChanges(String type, Set<String> then, Set<String> now) {
    Set<String> kept = names(now);
    Stream<String> lost = then.stream().filter(member -> !kept.contains(name(member)));
    Stream<String> unimplemented =
        now.stream()
            .filter(member -> IMPLEMENTED_BY_APPLICATIONS.contains(type) && !then.contains(member))
            .filter(member -> !member.matches("(default|static) .*"));
    return Stream.concat(
        lost.map(member -> type + " has lost " + member),
        unimplemented.map(member -> type + " needs a default for " + member));
  }

  /** Parses API snapshots into a map from each type's name to its members and supertypes. */
  private static Map<String, Set<String>> types(List<Path> files) throws IOException {
    Map<String, Set<String>> types = new TreeMap<>();
    for (Path file : files) {
      for (String type : Files.readString(file).split("\n\n", -1)) {
        List<String> lines = type.lines().map(String::strip).toList();
        Set<String> members = new TreeSet<>(lines.subList(2, lines.size()));
        String[] heads = lines.get(1).split(" extends | implements |, | \\{", -1);
        members.addAll(List.of(heads).subList(1, heads.length));
        if (heads[0].contains(INTERFACE + " ")) {
          members.add(INTERFACE);
        }
        types.computeIfAbsent(lines.get(0), name -> new TreeSet<>()).addAll(members);
      }
    }
    return types;
  }

  private static Set<String> names(Set<String> members) {
    return members.stream().map(ReleasedApiTest::name).collect(toSet());
  }

  /**
   * Strips the {@code default} modifier, because adding a default implementation is a compatible
   * change.
   */
  private static String name(String member) {
    return member.replaceFirst("^default ", "");
  }
}
