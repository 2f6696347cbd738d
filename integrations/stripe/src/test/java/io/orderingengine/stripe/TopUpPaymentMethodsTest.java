package io.orderingengine.stripe;

import static com.stripe.param.checkout.SessionCreateParams.AllowedPaymentMethodType.CARD;
import static com.stripe.param.checkout.SessionCreateParams.AllowedPaymentMethodType.IDEAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a top-up takes only cards, unless the application lists its payment methods. */
final class TopUpPaymentMethodsTest extends StripeFixture {
  private static final String WALLET = "https://shop.example/wallet";
  private static final String FIRST_TYPE = "allowed_payment_method_types[0]";

  private final OrderId topUp =
      engine.balances().placeTopUp(current().userId(), Money.of(5_000), "k").orElseThrow().id();

  private List<Object> sessionTypes() {
    return account.all("checkout.session", FIRST_TYPE);
  }

  @Test
  void checkoutOffersOnlyCardsForATopUp() throws Exception {
    String page = stripe.checkoutUrl(topUp, WALLET).orElseThrow();

    assertThat(sessionTypes()).containsExactly("card");
    assertThat(stripe.checkoutUrl(topUp, WALLET, more -> more.addAllowedPaymentMethodType(CARD)))
        .contains(page);
  }

  @Test
  void paymentIntentTakesOnlyCardsForATopUp() throws Exception {
    assertThat(stripe.createPaymentIntent(topUp, more -> more.setDescription("Wallet")))
        .isPresent();

    assertThat(account.all("payment_intent", FIRST_TYPE)).containsExactly("card");
  }

  @Test
  void purchaseKeepsTheMethodsOfTheAccount() throws Exception {
    assertThat(stripe.checkoutUrl(order, WALLET)).isPresent();
    assertThat(stripe.createPaymentIntent(order)).isPresent();

    assertThat(sessionTypes()).containsOnlyNulls();
    assertThat(account.all("payment_intent", FIRST_TYPE)).containsOnlyNulls();
  }

  @Test
  void applicationCanNameOtherMethods() throws Exception {
    assertThat(stripe.checkoutUrl(topUp, WALLET, more -> more.addAllowedPaymentMethodType(IDEAL)))
        .isPresent();

    assertThat(sessionTypes()).containsExactly("ideal");
  }

  @ParameterizedTest
  @CsvSource({
    "payment_method_configuration, pmc_1",
    "automatic_payment_methods[enabled], true",
    "excluded_payment_method_types[0], sepa_debit"
  })
  void otherSettingsOfMethodsKeepTheLimit(String name, String value) throws Exception {
    assertThat(stripe.createPaymentIntent(topUp, more -> more.putExtraParam(name, value)))
        .isPresent();

    assertThat(account.all("payment_intent", FIRST_TYPE)).containsExactly("card");
  }

  @Test
  void emptyListKeepsTheLimit() throws Exception {
    assertThat(
            stripe.checkoutUrl(
                topUp, WALLET, more -> more.addAllAllowedPaymentMethodType(List.of())))
        .isPresent();

    assertThat(sessionTypes()).containsExactly("card");
  }

  @Test
  void extraParameterCanNameOtherMethods() throws Exception {
    assertThat(stripe.createPaymentIntent(topUp, more -> more.putExtraParam(FIRST_TYPE, "ideal")))
        .isPresent();

    assertThat(account.all("payment_intent", FIRST_TYPE)).containsExactly("ideal");
  }
}
