package io.orderingengine.manual.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.value.RejectedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs the SQL queries of docs/integrations/recipes.md verbatim, together with the related Java
 * snippets.
 */
final class SqlRecipesTest {
  private static final Pattern QUERY = Pattern.compile("(?ms)^```sql\n(.*?)^```$");

  private final JdbiShop application = new JdbiShop();
  private final Jdbi jdbi = application.jdbi;
  private final OrderingEngine engine = application.engine;
  private final ShopFixtures shop = application.fixtures;
  private final User ada = shop.user("Ada", 100_000);
  private final ProductOption mug = shop.product("Mug", 4_000, 50);

  @AfterEach
  void close() {
    application.close();
  }

  /**
   * Finds the first query in docs/integrations/recipes.md that contains the text {@code marker},
   * runs the query, and returns its rows.
   */
  private List<String> rows(String marker) throws IOException {
    String query =
        QUERY
            .matcher(Files.readString(Path.of("..", "..", "docs", "integrations", "recipes.md")))
            .results()
            .map(each -> each.group(1))
            .filter(sql -> sql.contains(marker))
            .findFirst()
            .orElseThrow();
    return jdbi.withHandle(
        handle ->
            handle
                .createQuery(query)
                .map((row, context) -> row.getString(1) + " " + row.getString(2))
                .list());
  }

  private Order paid(Checkout cart) {
    return engine.orders().checkout(cart).orElseThrow();
  }

  // tag::approve[]
  /** Refunds the units of a return request, and closes it. */
  void approve(long request, OrderId orderId, NewRefund units) {
    String close = "UPDATE return_request SET closed = TRUE WHERE id = ? AND closed = FALSE";
    jdbi.useTransaction(
        handle -> {
          if (handle.execute(close, request) == 1) {
            engine.orders().grantRefund(orderId, units, "request-" + request).orElseThrow();
          }
        });
  }

  // end::approve[]

  @Test
  void returnRequestIsRefundedOnce() throws IOException {
    application.execute("CREATE TABLE parcel (order_id BIGINT, delivered_at TIMESTAMP)");
    application.execute("CREATE TABLE return_request (id BIGINT PRIMARY KEY, closed BOOLEAN)");
    application.execute("INSERT INTO return_request VALUES (5, FALSE)");
    Order there = paid(Checkout.by(ada.id()).item(mug.id(), 2));
    Order underway = paid(Checkout.by(ada.id()).item(mug.id(), 2));
    paid(Checkout.by(ada.id()).item(mug.id(), 2));
    engine.orders().ship(there.id()).orElseThrow();
    engine.orders().ship(underway.id()).orElseThrow();
    application.execute("INSERT INTO parcel VALUES (" + there.id() + ", CURRENT_TIMESTAMP)");
    Order refused = engine.orders().place(Checkout.by(ada.id()).item(mug.id(), 1)).orElseThrow();
    engine.orders().acceptUnpaid(refused.id()).orElseThrow();
    engine.orders().ship(refused.id()).orElseThrow();
    engine.orders().returnUnpaid(refused.id()).orElseThrow();
    application.execute(
        "INSERT INTO parcel VALUES (%1$s, NULL), (%1$s, NULL)".formatted(underway.id()));
    assertThat(rows("parcel")).hasSize(1).first().asString().startsWith(underway.id() + " ");

    NewRefund one = NewRefund.empty().item(ReturnedItem.toStock(mug.id(), 1));
    assertThatThrownBy(() -> approve(5, refused.id(), one)).isInstanceOf(RejectedException.class);
    approve(5, there.id(), one);
    approve(5, there.id(), one);
    assertThat(shop.balance(ada)).isEqualTo(80_000);
  }
}
