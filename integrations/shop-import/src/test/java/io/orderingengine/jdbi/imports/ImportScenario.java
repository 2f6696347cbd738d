package io.orderingengine.jdbi.imports;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.h2.jdbcx.JdbcDataSource;
import org.jdbi.v3.core.Jdbi;

/**
 * An import scenario: a SQL script that creates a source shop, with these directives in its
 * comments.
 *
 * <ul>
 *   <li>{@code -- base: base-german.sql} names the script to run first, by default {@code
 *       base.sql}.
 *   <li>{@code -- told: OFFEN means order PLACED} configures the import.
 *   <li>{@code -- then: cancel order 1 = 5000 balance} is a step for {@link ScenarioEvaluator},
 *       with its expected result.
 *   <li>{@code -- may ask about: porto, order 1} lists the ambiguities that the import may ask
 *       about. Without this line, the import must succeed without questions.
 *   <li>{@code -- answered: ignore ORDERS memo} answers those questions, in the syntax of {@code
 *       told}. An answer that starts with {@code SQL} is a statement that corrects the source shop.
 * </ul>
 *
 * @param lines the lines of the base script, followed by the lines of the scenario
 */
record ImportScenario(List<String> lines) {
  static ImportScenario read(Path file) throws IOException {
    var alone = new ImportScenario(Files.readAllLines(file));
    String base = alone.all("base").stream().findFirst().orElse("base.sql");
    List<String> lines = new ArrayList<>(Files.readAllLines(file.resolveSibling(base)));
    lines.addAll(alone.lines);
    return new ImportScenario(lines);
  }

  /** Returns the values of all directives of one kind, such as {@code then}. */
  List<String> all(String kind) {
    String start = "-- " + kind + ": ";
    return lines.stream()
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()))
        .toList();
  }

  /**
   * Returns a copy of this scenario with its {@code answered} directives applied. The copy must
   * import without blocking problems.
   */
  ImportScenario answered() {
    return new ImportScenario(
        lines.stream()
            .filter(line -> !line.startsWith("-- may ask about: "))
            .map(line -> line.replaceFirst("^-- answered: SQL (.*[^;]);?$", "$1;"))
            .map(line -> line.replaceFirst("^-- answered: ", "-- told: "))
            .toList());
  }

  /**
   * Returns a pattern that matches the problems listed under {@code may ask about}. The pattern
   * matches nothing if no problems are listed.
   */
  Pattern openQuestions() {
    String names =
        all("may ask about").stream()
            .flatMap(line -> Pattern.compile(", ").splitAsStream(line))
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    return Pattern.compile(names.isEmpty() ? "(?!)" : "(?i)(?<!\\w)(" + names + ")(?!\\w)");
  }

  /**
   * Creates the source tables, and returns an import that is configured with the usual answers and
   * the {@code told} directives.
   */
  ShopImport open() throws ReflectiveOperationException {
    ShopImport shop = openUnanswered().zone(ZoneOffset.UTC).stockTaken(StockTaken.AT_ORDER);
    for (String line : all("told")) {
      shop = applyDirective(shop, line.split(" ", 3));
    }
    return shop;
  }

  /** Creates the source tables, and returns an import without any setting. */
  ShopImport openUnanswered() {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    Jdbi.create(database)
        .useHandle(handle -> handle.createScript(String.join("\n", lines)).execute());
    return ShopImport.from(database);
  }

  private static ShopImport applyDirective(ShopImport shop, String... words)
      throws ReflectiveOperationException {
    return switch (words[0]) {
      case "ignore" -> shop.ignore(table(words[1]), words[2].split(" "));
      case "accept" -> shop.accept(words[1]);
      case "without" -> shop.without(table(words[1]));
      case "stock" -> shop.stockTaken(StockTaken.valueOf(words[1]));
      case "decimals" -> shop.decimals(Integer.parseInt(words[1]));
      default ->
          words[1].equals("are")
              ? shop.select(table(words[0]), words[2])
              : explain(shop, words[0], words[2].split(" "));
    };
  }

  private static Table<?> table(String constant) throws ReflectiveOperationException {
    return (Table<?>) Table.class.getField(constant).get(null);
  }

  private static ShopImport explain(ShopImport shop, String word, String... meaning) {
    return switch (meaning[0]) {
      case "order" -> shop.means(word, OrderStatus.valueOf(meaning[1]));
      case "payment" -> shop.means(word, PaymentStatus.valueOf(meaning[1]));
      case "coupon" -> shop.means(word, IssuedCouponStatus.valueOf(meaning[1]));
      case "entry" -> shop.means(word, BalanceEntryType.valueOf(meaning[1]));
      case "balance" -> shop.fromBalance(word);
      default -> shop.shipped(word);
    };
  }
}
