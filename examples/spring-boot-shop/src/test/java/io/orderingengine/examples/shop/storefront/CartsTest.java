package io.orderingengine.examples.shop.storefront;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.CANCELLED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.RaceReport;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.RejectedException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.util.SerializationUtils;

@ExtendWith(OrderingEngineExtension.class)
final class CartsTest {
  private static final Address HOME = new Address("Ada", "12 Mill Road", "97201", "Portland", "US");

  private final TestShop shop;
  private final Orders orders;
  private final ProductOption lastMug;
  private final ProductOption plate;
  private final Carts carts;
  private final Visit visit = new Visit();

  CartsTest(TestShop shop) {
    this.shop = shop;
    orders = shop.engine().orders();
    lastMug = shop.product("Mug", 30_00, 1);
    plate = shop.product("Name plate", 10_00, 50);
    shop.engine().coupons().create(NewCoupon.percent(10, 1).externalId("once")).orElseThrow();
    carts =
        new Carts(shop.engine(), new Pricing(shop.engine(), plate.id(), TaxRates.percentAdded(8)));
  }

  @Test
  void taxIsDueOnPriceAfterCode() {
    carts.add(visit, lastMug.id(), 1);
    carts.enterCode(visit, " ONCE ");
    assertThat(total()).isEqualTo(27_00 + 2_16 + 4_32);

    carts.enterCode(visit, "");
    assertThat(total()).isEqualTo(30_00 + 2_40 + 4_32);
  }

  @Test
  void removingLastUnitEmptiesCart() {
    carts.add(visit, plate.id(), 2);
    carts.add(visit, plate.id(), -3);
    assertThat(quote(visit)).isEmpty();
  }

  @Test
  void cartNamesItemThatIsShort() {
    carts.add(visit, lastMug.id(), 2);
    assertThat(Problems.of(quote(visit).orElseThrow()))
        .singleElement()
        .asString()
        .contains("Mug", "has only 1 left.");
  }

  @Test
  void engravingIsPricedPerLetter() {
    carts.add(visit, plate.id(), 1);
    carts.engrave(visit, "Ada Byron");
    assertThatThrownBy(() -> carts.engrave(visit, "x".repeat(31)))
        .isInstanceOf(CustomerException.class);

    Order order = checkOut(form());
    assertThat(order.items().get(0).unitPrice()).isEqualTo(Money.of(14_00));
    assertThat(orders.metadata(order.id())).containsEntry("engraving", "Ada Byron");
  }

  @Test
  void backKeepsLastUnitAndSingleUseCode() {
    carts.add(visit, lastMug.id(), 1);
    carts.enterCode(visit, "once");
    checkOut(form());

    carts.add(visit, plate.id(), 1);
    assertThat(checkOut(form()).discountAmount()).isEqualTo(Money.of(4_00));
    assertThat(states()).containsExactly(CANCELLED, AWAITING_PAYMENT);
  }

  @Test
  void doubleClickPlacesOneOrder() {
    carts.add(visit, lastMug.id(), 1);
    carts.enterCode(visit, "once");
    CheckoutForm form = form();

    assertThat(checkOut(form).id()).isEqualTo(checkOut(form).id());
    assertThat(states()).containsExactly(AWAITING_PAYMENT);
  }

  @Test
  void serversWithTheirOwnCopiesOfSessionPlaceOneOrder() {
    carts.add(visit, plate.id(), 1);
    carts.enterCode(visit, "once");
    CheckoutForm form = form();

    RaceReport race = shop.race(8).run(anyone -> carts.checkOut(copy(visit), form));

    assertThat(race.rejected()).isEmpty();
    assertThat(states()).containsExactly(AWAITING_PAYMENT);
    assertThat(checkOut(form).discountAmount()).isEqualTo(Money.of(1_00));
    assertThat(shop.stock(plate)).isEqualTo(49);
  }

  @Test
  void cartFindsOrderThatItsSessionHasMissed() {
    carts.logIn(visit, "Ada");
    carts.add(visit, lastMug.id(), 1);
    carts.checkOut(copy(visit), form());

    assertThat(quote(visit).orElseThrow().problems()).isEmpty();
    checkOut(form());
    assertThat(states()).containsExactly(CANCELLED, AWAITING_PAYMENT);
  }

  @Test
  void secondTabWithAnotherAddressIsShownAgain() {
    carts.add(visit, lastMug.id(), 1);
    CheckoutForm first = form();
    var office = new Address("Ada", "1 High Street", "97201", "Portland", "US");
    checkOut(first);

    var second = new CheckoutForm(first.key(), first.amount(), first.email(), office);
    assertThatThrownBy(() -> checkOut(second)).isInstanceOf(CustomerException.class);

    Order order = checkOut(form(visit.address));
    assertThat(Address.of(orders.metadata(order.id()))).isEqualTo(office);
    assertThat(states()).containsExactly(CANCELLED, AWAITING_PAYMENT);
  }

  @Test
  void formOfReplacedOrderChangesNothing() {
    carts.add(visit, lastMug.id(), 1);
    CheckoutForm first = form();
    checkOut(first);
    Order second = checkOut(form());

    assertThat(checkOut(first).state()).isEqualTo(CANCELLED);
    assertThat(visit.cart.placed()).isEqualTo(second.id());
  }

  @Test
  void paymentInAnotherTabEndsCart() {
    carts.add(visit, lastMug.id(), 1);
    CheckoutForm oldTab = form();
    Order order = checkOut(form());
    shop.engine()
        .payments()
        .record(order.id(), PaymentEvent.received("webhook", order.toPay()))
        .orElseThrow();

    assertThat(checkOut(oldTab).id()).isEqualTo(order.id());
    assertThat(states()).containsExactly(AWAITING_SHIPMENT);
    assertThat(quote(visit)).isEmpty();
  }

  @Test
  void newPriceNeedsConsentAndKeepsGuest() {
    carts.add(visit, lastMug.id(), 1);
    CheckoutForm shown = form();
    shop.engine().catalog().changePrice(lastMug.id(), Money.of(31_00)).orElseThrow();

    assertThatThrownBy(() -> checkOut(shown)).isInstanceOf(RejectedException.class);
    UserId guest = visit.user();
    assertThat(checkOut(form()).userId()).isEqualTo(guest);
  }

  @Test
  void loginAfterBackKeepsLastUnitAndSingleUseCode() {
    carts.add(visit, lastMug.id(), 1);
    carts.enterCode(visit, "once");
    Order asGuest = checkOut(form());
    carts.logIn(visit, "Ada");
    assertThat(shop.stock(lastMug)).isZero();

    Order asCustomer = checkOut(form());
    assertThat(asCustomer.userId()).isNotEqualTo(asGuest.userId());
    assertThat(asCustomer.paymentAmount()).isEqualTo(asGuest.paymentAmount());
    assertThat(states()).containsExactly(CANCELLED, AWAITING_PAYMENT);
  }

  @Test
  void nextCustomerOfBrowserGetsEmptyCart() {
    carts.logIn(visit, "Ada");
    carts.add(visit, lastMug.id(), 1);
    checkOut(form());

    carts.logIn(visit, "Grace");

    assertThat(quote(visit)).isEmpty();
  }

  @Test
  void paidOrderIsChangedOnlyOnRequestAndOnlyIfPointsSuffice() {
    carts.logIn(visit, "Ada");
    carts.add(visit, lastMug.id(), 1);
    carts.enterCode(visit, "once");
    Order placed = checkOut(form());
    CheckoutForm oldTab = form();
    Order paid = orders.pay(placed.id()).orElseThrow();

    carts.startChange(visit, paid);
    assertThatThrownBy(() -> checkOut(oldTab)).isInstanceOf(CustomerException.class);
    carts.add(visit, plate.id(), 10);
    assertThatThrownBy(() -> checkOut(form())).isInstanceOf(RejectedException.class);
    assertThat(states()).containsExactly(AWAITING_SHIPMENT);

    carts.add(visit, plate.id(), -9);
    assertThat(checkOut(form()).paymentAmount()).isEqualTo(Money.of(36_00 + 2_88 + 4_32));
    assertThat(states()).containsExactly(CANCELLED, AWAITING_SHIPMENT);
    assertThat(quote(visit)).isEmpty();
  }

  /** Returns the session as another server reads it from a session store. */
  private static Visit copy(Visit visit) {
    return SerializationUtils.clone(visit);
  }

  private Optional<Quote> quote(Visit visit) {
    return carts.bill(visit, carts.refresh(visit)).map(Carts.Bill::quote);
  }

  private long total() {
    return quote(visit).orElseThrow().paymentAmount().amount();
  }

  /** Returns the form of a checkout page that is shown now. */
  private CheckoutForm form() {
    return form(HOME);
  }

  private CheckoutForm form(Address address) {
    Money total = Money.of(total());
    return new CheckoutForm(visit.cart.key(), total, "ada@example.org", address);
  }

  private Order checkOut(CheckoutForm form) {
    return carts.checkOut(visit, form);
  }

  private List<OrderState> states() {
    return orders.page(OrderQuery.all(), PageRequest.oldestFirst(50)).map(Order::state).items();
  }
}
