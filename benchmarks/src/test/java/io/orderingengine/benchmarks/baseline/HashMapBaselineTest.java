package io.orderingengine.benchmarks.baseline;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.CartGenerator;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.Workload;
import org.junit.jupiter.api.Test;

class HashMapBaselineTest {
  private static final SeedData ROWS = new SeedData(20, 400, 20, 0);

  @Test
  void detectsLostUpdateInMapBaseline() {
    var operations = new HashMapBaseline(ROWS);
    Cart cart = new CartGenerator(Workload.HOT, ROWS, /* hasAddress= */ false).get(0);
    long stock = operations.stocks.get(cart.lines().get(0).sku());
    operations.checkout(cart);
    operations.stocks.put(cart.lines().get(0).sku(), stock);
    assertThatThrownBy(operations::close).hasMessageContaining("do not match the orders");
  }
}
