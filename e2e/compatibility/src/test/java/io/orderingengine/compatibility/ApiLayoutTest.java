package io.orderingengine.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Orders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a reader of the API's source meets the right call first. */
final class ApiLayoutTest {
  private static final Path ROOT = Path.of("..", "..");
  private static final Path ORDERS =
      ROOT.resolve("core/src/main/java/io/orderingengine/order/Orders.java");

  private static final Pattern CALL_CELL = Pattern.compile("(?s)</td>[\\s*]*<td>(.*?)</td>");
  private static final Pattern OWN_METHOD = Pattern.compile("\\{@link #(\\w+)");

  /** Matches the blank line before a member of a formatted top-level type. */
  private static final Pattern BETWEEN_MEMBERS = Pattern.compile("\n\n(?=  \\S)");

  /** The methods of {@link Orders} that few shops need, or that a call in the table supersedes. */
  private static final Set<String> RARE =
      Set.of(
          "account",
          "accounts",
          "applyCoupon",
          "changeDeadline",
          "changeShipmentReference",
          "checkoutAsync",
          "count",
          "dryRun",
          "exchanges",
          "findByExternalId",
          "findByPaymentReference",
          "ifVersion",
          "metadata",
          "payWithCoupon",
          "preview",
          "reasons",
          "refundItems",
          "refunds",
          "removeCoupon",
          "returnAllUnpaid",
          "returnCoupon",
          "searchByExternalId",
          "searchByShipmentReference",
          "shipments",
          "taxes",
          "voidShipment",
          "waitingUnits",
          "withoutRestocking");

  @Test
  void taskTableNamesOneCallPerTask() {
    assertThat(calls())
        .isNotEmpty()
        .allSatisfy(cell -> assertThat(cell).containsOnlyOnce("{@link"));
  }

  @Test
  void everyMethodOfOrdersIsInTheTaskTableOrRare() {
    List<String> inTable =
        calls().stream()
            .flatMap(cell -> OWN_METHOD.matcher(cell).results())
            .map(link -> link.group(1))
            .distinct()
            .toList();

    assertThat(
            Stream.of(Orders.class.getMethods())
                .filter(method -> !PublishedTypes.isDeprecated(method))
                .map(Method::getName)
                .distinct())
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(inTable.stream(), RARE.stream()).toList());
  }

  @Test
  void deprecatedMembersComeLast() {
    List<Path> sources =
        Stream.of("core", "in-memory-store", "jdbi-store", "integrations")
            .flatMap(ApiLayoutTest::mainSources)
            .toList();

    assertThat(sources).contains(ORDERS);
    assertThat(sources.stream().filter(ApiLayoutTest::hasLiveMemberAfterDeprecated)).isEmpty();
  }

  private static List<String> calls() {
    return CALL_CELL.matcher(read(ORDERS)).results().map(cell -> cell.group(1)).toList();
  }

  private static boolean hasLiveMemberAfterDeprecated(Path source) {
    return BETWEEN_MEMBERS
        .splitAsStream(read(source))
        .filter(member -> !member.lines().allMatch(line -> line.startsWith("  //")))
        .map(member -> member.contains("\n  @Deprecated") || member.startsWith("  @Deprecated"))
        .dropWhile(isDeprecated -> !isDeprecated)
        .anyMatch(isDeprecated -> !isDeprecated);
  }

  private static Stream<Path> mainSources(String folder) {
    try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
      return files
          .filter(file -> file.toString().replace('\\', '/').matches(".*/src/main/.*\\.java"))
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void firstSentenceSaysWhatACallDoes() {
    for (Path source : List.of(ORDERS, ORDERS.resolveSibling("UserOrders.java"))) {
      assertThat(BETWEEN_MEMBERS.splitAsStream(read(source)))
          .filteredOn(member -> !member.contains("@Deprecated"))
          .isNotEmpty()
          .noneMatch(member -> member.contains("* Runs {@link"));
    }
  }
}
