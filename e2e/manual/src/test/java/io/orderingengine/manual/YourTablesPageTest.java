package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.imports.ShopImport;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.RejectedException;
import java.util.List;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the snippets of docs/integrations/your-tables.md. */
final class YourTablesPageTest {
  private final HikariDataSource database = pool();
  private final Jdbi jdbi = Jdbi.create(database);
  private OrderingStore store;
  private OrderingEngine engine;

  private static HikariDataSource pool() {
    var config = new HikariConfig();
    config.setJdbcUrl("jdbc:h2:mem:your-tables");
    return new HikariDataSource(config);
  }

  @BeforeEach
  void open() {
    Schema.in(database).migrate();
    store = store();
    engine = OrderingEngine.builder().manualMaintenance().store(store).build();
    jdbi.useHandle(
        handle ->
            handle.execute(
                "CREATE TABLE member (id BIGINT AUTO_INCREMENT PRIMARY KEY, nickname VARCHAR(50))"));
  }

  private OrderingStore store() {
    OrderingStore store = JdbiStore.of(database).joining(jdbi).build();
    return store;
  }

  @AfterEach
  void close() {
    engine.close();
    database.close();
  }

  private static final class SoldOutException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** A typical order service, written without the engine. */
  private final class OldService {
    /**
     * Has two deliberate bugs: concurrent buyers can get the same unit, and a retry orders twice.
     */
    void buy(long memberId, long optionId, long units) {
      jdbi.useTransaction(
          handle -> {
            String stock = "SELECT stock FROM product_option WHERE id = ?";
            if (handle.select(stock, optionId).mapTo(long.class).one() < units) {
              throw new SoldOutException();
            }
            handle.execute(
                "UPDATE product_option SET stock = stock - ? WHERE id = ?", units, optionId);
            handle.execute(
                "INSERT INTO orders (member_id, option_id, units) VALUES (?, ?, ?)",
                memberId,
                optionId,
                units);
          });
    }
  }

  Order buy(long memberId, long optionId, long units, String requestId) {
    Checkout cart = Checkout.by(UserId.of(memberId)).item(ProductOptionId.of(optionId), units);
    return engine.orders().checkout(cart, requestId).orElseThrow();
  }

  // tag::member[]
  /** Inserts both rows atomically. */
  void signUp(String nickname) {
    jdbi.useTransaction(
        handle -> {
          long id =
              handle
                  .createUpdate("INSERT INTO member (nickname) VALUES (?)")
                  .bind(0, nickname)
                  .executeAndReturnGeneratedKeys("id")
                  .mapTo(long.class)
                  .one();
          engine.users().register(NewUser.named(nickname).id(UserId.of(id))).orElseThrow();
        });
  }

  // end::member[]

  private void addMug() {
    // tag::ids[]
    NewProductOption red =
        NewProductOption.of("red", Money.of(4_000), 5).id(ProductOptionId.of(18));
    NewProduct mug = NewProduct.of("Acme", "Mug").id(ProductId.of(9)).option(red);
    engine.catalog().add(mug).orElseThrow();
    // end::ids[]
  }

  @Test
  void migratedServiceIsIdempotentAndDoesNotOversell() {
    signUp("ada");
    addMug();
    engine.balances().topUp(UserId.of(1), Money.of(10_000)).orElseThrow();
    assertThat(buy(1, 18, 2, "r-1")).isEqualTo(buy(1, 18, 2, "r-1"));
    assertThatThrownBy(() -> buy(1, 18, 4, "r-2")).isInstanceOf(RejectedException.class);
    String join =
        "SELECT m.nickname, b.balance FROM member m JOIN ordering_balance b ON b.user_id = m.id";
    List<String> joined =
        jdbi.withHandle(
            handle ->
                handle
                    .createQuery(join)
                    .map((row, context) -> row.getString(1) + " " + row.getLong(2))
                    .list());
    assertThat(joined).containsExactly("ada 2000");
    String stock = "SELECT stock FROM ordering_product_details WHERE id = 18";
    long left = jdbi.withHandle(handle -> handle.select(stock).mapTo(long.class).one());
    assertThat(left).isEqualTo(3);

    jdbi.useHandle(
        handle -> {
          handle.execute("CREATE TABLE product_option (id BIGINT PRIMARY KEY, stock BIGINT)");
          handle.execute("CREATE TABLE orders (member_id BIGINT, option_id BIGINT, units BIGINT)");
          handle.execute("INSERT INTO product_option VALUES (18, 3)");
        });
    new OldService().buy(17, 18, 2);
    assertThatThrownBy(() -> new OldService().buy(17, 18, 2)).isInstanceOf(SoldOutException.class);
  }

  @Test
  void userIsFoundByExternalId() {
    // tag::text[]
    User ada = engine.users().register(NewUser.named("Ada").externalId("a3f1")).orElseThrow();
    long keptInYourRow = ada.id().value();
    // end::text[]
    assertThat(engine.users().findByExternalId("a3f1").orElseThrow().id().value())
        .isEqualTo(keptInYourRow);
  }

  @Test
  void existingMembersAreImported() {
    addMug();
    jdbi.useHandle(handle -> handle.execute("INSERT INTO member (nickname) VALUES ('bob')"));
    // tag::members[]
    ShopImport.from(database)
        .only(Table.USERS)
        .select(Table.USERS, "SELECT id, nickname AS name FROM member")
        .copyTo(store);
    // end::members[]
    assertThat(engine.users().find(UserId.of(1)).orElseThrow().name()).isEqualTo("bob");
  }

  @Test
  void tablesAreEmptyAfterDeletingAllRows() {
    for (int test = 1; test <= 3; test++) {
      addMug();
      // tag::empty[]
      Schema.in(database).deleteAllRows();
      // end::empty[]
      assertThat(engine.catalog().find(ProductId.of(9))).isEmpty();
    }
  }
}
