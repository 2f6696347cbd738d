package io.orderingengine.manual.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the waiting list snippet of docs/integrations/recipes.md. */
final class WaitingListRecipeTest {
  private final JdbiShop application = new JdbiShop();
  private final Jdbi jdbi = application.jdbi;
  private final OrderingEngine engine = application.engine;
  private final ShopFixtures shop = application.fixtures;
  private final ProductOption mug = shop.product("Mug", 4_000, 0);
  private long places;

  @BeforeEach
  void open() {
    application.execute(
        "CREATE TABLE waiting (id BIGINT PRIMARY KEY, option_id BIGINT, user_id BIGINT)");
  }

  @AfterEach
  void close() {
    application.close();
  }

  // tag::arrived[]
  /** Adds stock, and places orders for waiting customers in sequence. */
  void arrived(ProductOptionId optionId, long units, String delivery) {
    String inOrder = "SELECT user_id FROM waiting WHERE option_id = ? ORDER BY id FOR UPDATE";
    String served = "DELETE FROM waiting WHERE option_id = ? AND user_id = ?";
    jdbi.useTransaction(
        handle -> {
          engine.catalog().adjustStock(optionId, units, delivery + "/" + optionId).orElseThrow();
          for (long user : handle.select(inOrder, optionId.value()).mapTo(long.class).list()) {
            Checkout one = Checkout.by(UserId.of(user)).item(optionId, 1);
            Outcome<Order> order = engine.orders().place(one.payWithin(Duration.ofDays(2)));
            if (order.isAccepted()) {
              handle.execute(served, optionId.value(), user);
            } else if (order.rejection().orElseThrow() instanceof OutOfStock) {
              break; // the others keep waiting
            }
          }
        });
  }

  // end::arrived[]

  @Test
  void waitingCustomersAreServedFirst() {
    List<User> waiting = waitFor(mug, "Ada", "Bob", "Eve");
    Checkout cart = Checkout.by(shop.user("Stranger", 10_000).id()).item(mug.id(), 1);
    List<Boolean> overtook = new ArrayList<>();
    Runnable overtaking = () -> overtook.add(engine.orders().checkout(cart).isAccepted());
    application.before("FROM waiting", () -> CompletableFuture.runAsync(overtaking).join());
    arrived(mug.id(), 2, "delivery-1");
    arrived(mug.id(), 2, "delivery-1");
    assertThat(overtook).containsExactly(false);
    assertThat(waiting.stream().map(this::orders)).containsExactly(1, 1, 0);

    arrived(mug.id(), 2, "delivery-2");
    assertThat(waiting.stream().map(this::orders)).containsExactly(1, 1, 1);
    assertThat(engine.orders().checkout(cart).isAccepted()).isTrue();
  }

  @Test
  void oneDeliveryBringsSeveralOptions() {
    List<ProductOption> options = List.of(shop.product("Cup", 1, 0), shop.product("Pot", 1, 0));
    options.forEach(option -> arrived(option.id(), 2, "delivery-1"));
    assertThat(options.stream().map(shop::stock)).containsExactly(2L, 2L);
  }

  @Test
  void concurrentDeliveriesServeEachCustomerOnce() {
    for (int round = 1; round <= 20; round++) {
      ProductOption cup = shop.product("Cup", 3_000, 0);
      List<User> waiting = waitFor(cup, "Ada", "Bob");
      String delivery = "delivery-" + round;
      JdbiShop.runConcurrently(
          () -> arrived(cup.id(), 2, delivery), () -> arrived(cup.id(), 2, delivery + "b"));
      assertThat(waiting.stream().map(this::orders)).containsExactly(1, 1);
      assertThat(shop.stock(cup)).isEqualTo(2);
    }
  }

  private List<User> waitFor(ProductOption option, String... names) {
    List<User> users = Stream.of(names).map(name -> shop.user(name, 0)).toList();
    for (User user : users) {
      String row = "%d, %s, %s".formatted(++places, option.id(), user.id());
      application.execute("INSERT INTO waiting VALUES (" + row + ")");
    }
    return users;
  }

  private int orders(User user) {
    return engine
        .orders()
        .forUser(user.id())
        .page(OrderQuery.all(), PageRequest.newestFirst(9))
        .items()
        .size();
  }
}
