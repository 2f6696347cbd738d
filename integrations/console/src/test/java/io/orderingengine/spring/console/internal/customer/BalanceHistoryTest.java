package io.orderingengine.spring.console.internal.customer;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Checkout;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the running balance in a customer's balance history. */
class BalanceHistoryTest {
  private static final Pattern BALANCE = Pattern.compile("Ending balance[^>]*>([\\d,]+)<");

  private final ConsoleFixture shop = new ConsoleFixture();

  private static List<String> balances(String page) {
    Matcher found = BALANCE.matcher(page);
    List<String> balances = new ArrayList<>();
    while (found.find()) {
      balances.add(found.group(1));
    }
    return balances;
  }

  @Test
  void runningBalanceContinuesAcrossPages() throws Exception {
    UserId ada = shop.customer("Ada", 1_000);
    List<String> expected = new ArrayList<>(List.of("1,000"));
    for (int i = 1; i <= 30; i++) {
      shop.engine.balances().topUp(ada, Money.of(i)).orElseThrow();
      expected.add(0, "1," + String.format("%03d", i * (i + 1) / 2));
    }
    shop.engine.orders().checkout(Checkout.by(ada).item(shop.mug(400), 1)).orElseThrow();
    expected.add(0, "1,065");
    String first = shop.page("find?q=" + ada);
    assertThat(balances(first)).isEqualTo(expected.subList(0, 20));
    String more = ConsoleFixture.linkOf(first.substring(first.indexOf("Balance history")), "More");
    shop.engine.balances().topUp(ada, Money.of(5_000)).orElseThrow();
    assertThat(balances(shop.page(more))).isEqualTo(expected.subList(20, 32));
  }
}
