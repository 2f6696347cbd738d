package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the tracking numbers of a bulk shipment. */
final class BulkTrackingTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.mug(50), 1);
  private final List<Order> orders =
      IntStream.range(0, 3).mapToObj(i -> shop.payByCard(cart, "pi_" + i)).toList();

  private String[] numbers(String... typed) {
    return IntStream.range(0, typed.length)
        .boxed()
        .flatMap(i -> Stream.of("tracking-" + orders.get(i).id(), typed[i]))
        .toArray(String[]::new);
  }

  private List<String> shipped() {
    return orders.stream()
        .flatMap(
            order -> shop.engine.orders().details(order.id()).orElseThrow().shipments().stream())
        .map(parcel -> String.valueOf(parcel.reference()))
        .toList();
  }

  @Test
  void eachOrderGetsItsOwnNumberOnce() throws Exception {
    String ids = orders.stream().map(order -> "" + order.id()).collect(Collectors.joining("_"));
    String review = shop.page("act?do=ship-orders&page=" + ids);

    shop.submitForm(review, numbers(" 1Z-1 ", "", "1Z-3"));
    shop.submitForm(review, numbers(" 1Z-1 ", "", "1Z-3"));

    assertThat(review).contains("value=\"ship-orders\"");
    assertThat(shipped()).containsExactly("1Z-1", "null", "1Z-3");
  }

  @Test
  void duplicateIsPointedOutAndCanBeConfirmed() throws Exception {
    String again = shop.submitForm(shop.page("packing-slips"), numbers("1z 1", "1Z1", "1Z3"));
    String other = shop.submitForm(again, numbers("1Z3", "1Z1", "1Z3"));

    assertThat(textOf(again).split("Another order has this number too", -1)).hasSize(3);
    assertThat(shipped()).isEmpty();
    shop.submitForm(other);
    assertThat(shipped()).containsExactly("1Z3", "1Z1", "1Z3");
  }

  @Test
  void invalidNumberShipsNothingAndLosesNoOther() throws Exception {
    String again =
        shop.submitForm(shop.page("packing-slips"), numbers("1Z1", "9".repeat(300), "1Z3"));

    assertThat(textOf(shop.submitForm(again))).contains("too long");
    assertThat(shipped()).isEmpty();
    shop.submitForm(again, numbers("1Z1", "1Z2"));
    assertThat(shipped()).containsExactly("1Z1", "1Z2", "1Z3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"packing-slips", "act?do=ship&id="})
  void numberOfAnEarlierParcelIsPointedOutAndCanBeConfirmed(String page) throws Exception {
    OrderId earlier = orders.get(0).id();
    OrderId next = orders.get(1).id();
    shop.engine.orders().ship(earlier, NewShipment.ofRest().reference("1Z-1"), "k").orElseThrow();
    String[] typed = {"tracking", "1z1", "tracking-" + next, "1z1"};

    String again = shop.submitForm(shop.page(page.replace("id=", "id=" + next)), typed);

    assertThat(textOf(again)).contains("Order " + earlier + " has this number too.");
    assertThat(shipped()).containsExactly("1Z-1");
    shop.submitForm(again, typed);
    assertThat(shipped()).startsWith("1Z-1", "1z1");
  }

  @Test
  void correctedNumberShipsAtOnce() throws Exception {
    shop.engine
        .orders()
        .ship(orders.get(0).id(), NewShipment.ofRest().reference("1Z1"), "k")
        .orElseThrow();
    String again =
        shop.submitForm(shop.page("act?do=ship&id=" + orders.get(1).id()), "tracking", "1Z1");

    shop.submitForm(again, "tracking", "1Z2");

    assertThat(shipped()).containsExactly("1Z1", "1Z2");
  }
}
