package io.orderingengine.soak;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.order.Checkout;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Money that did not go back, or twice, is found. */
@Tag("everything")
class CardProviderTest {
  private final HikariDataSource pool = Shop.pool("jdbc:h2:mem:cards;DB_CLOSE_DELAY=-1");
  private final Shop shop = Shop.open(pool);
  private final OrderingEngine engine =
      OrderingEngine.builder().store(JdbiStore.of(pool).build()).repayments(true).build();
  private final CardProvider provider = new CardProvider();

  /** An order that was paid twice. */
  @BeforeEach
  void buy() {
    buy("one", "two");
  }

  private void buy(String first, String second) {
    Checkout cart = Checkout.by(shop.customer()).item(shop.mug(), 3);
    String order = engine.orders().place(cart).orElseThrow().id().toString();
    provider.tell(List.of("charge", first, order, "3", "."));
    provider.tell(List.of("charge", second, order, "3", "."));
  }

  @AfterEach
  void close() {
    engine.close();
    pool.close();
  }

  @Test
  void aSecondPaymentGoesBackOnce() {
    provider.settle(engine);
    provider.settle(engine);
    assertThat(provider.compare(engine))
        .isEqualTo(
            new Finding(
                true, "2 payments by card, 1 amounts returned, 0 forgotten, 0 returned twice"));
  }

  /** Of many movements, some fail, and some are made by hand. */
  @Test
  void whatGoesWrongIsSettled() {
    for (int i = 0; i < 30; i++) {
      buy("card-" + i, "again-" + i);
    }
    provider.settle(engine);
    assertThat(provider.compare(engine).figures()).endsWith("0 forgotten, 0 returned twice");
    assertThat(engine.audit().isClean()).isTrue();
  }

  @Test
  void moneyThatIsForgotten() {
    assertFound("1 forgotten, 0 returned twice");
  }

  @Test
  void moneyThatIsReturnedUnderAnotherKey() {
    provider.settle(engine);
    provider.tell(List.of("return", "one", "another key", "3", "."));
    assertFound("0 forgotten, 1 returned twice");
  }

  private void assertFound(String figures) {
    Finding found = provider.compare(engine);
    assertThat(found.isRight()).isFalse();
    assertThat(found.figures()).contains(figures);
  }
}
