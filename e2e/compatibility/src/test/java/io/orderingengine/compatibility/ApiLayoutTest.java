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
          "findByExternalId",
          "findByPaymentReference",
          "ifVersion",
          "metadata",
          "payWithCoupon",
          "removeCoupon",
          "returnAllUnpaid",
          "returnCoupon",
          "searchByExternalId",
          "searchByShipmentReference",
          "usedShipmentReferences",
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

    assertThat(Stream.of(Orders.class.getMethods()).map(Method::getName).distinct())
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(inTable.stream(), RARE.stream()).toList());
  }

  private static List<String> calls() {
    return CALL_CELL.matcher(read(ORDERS)).results().map(cell -> cell.group(1)).toList();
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
          .isNotEmpty()
          .noneMatch(member -> member.contains("* Runs {@link"));
    }
  }
}
