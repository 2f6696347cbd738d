package io.orderingengine.internal.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.internal.order.PlaceOrder;
import io.orderingengine.internal.order.mapper.NewOrderWriter;
import io.orderingengine.internal.user.RegisterUser;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.TaxRates;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FingerprintTest {
  private static final ProductOptionId ONE = ProductOptionId.of(1);
  private static final ProductOptionId TWO = ProductOptionId.of(2);
  private static final Checkout CART = Checkout.by(UserId.of(7)).item(ONE, 2);

  @Test
  void differentArgumentsHaveDifferentDigests() {
    List<IdempotentCommand<?>> commands =
        List.of(
            order(CART, null),
            order(CART, Duration.ofMinutes(1)),
            order(CART.item(ONE, 1), null),
            order(CART.item(TWO, 1), null),
            order(CART.coupon(IssuedCouponId.of(3)), null),
            order(CART.expectPayment(Money.of(3)), null),
            order(CART.externalId("3"), null),
            new RegisterUser(NewUser.named("a").email("b")),
            new RegisterUser(NewUser.named("a").externalId("b")),
            new RegisterUser(NewUser.named("a;s1:b")),
            new RegisterUser(NewUser.named("a")));
    Set<Object> digests = new HashSet<>();
    commands.forEach(command -> digests.add(Fingerprint.digest(command)));
    assertThat(digests).hasSameSizeAs(commands);
  }

  @Test
  void digestIgnoresPaymentDeadlineAndItemOrder() {
    assertThat(Fingerprint.digest(order(CART.item(TWO, 1), null)))
        .isEqualTo(
            Fingerprint.digest(order(Checkout.by(UserId.of(7)).item(TWO, 1).item(ONE, 2), null)));
    assertThat(Fingerprint.digest(order(CART, Duration.ofMinutes(1))))
        .isEqualTo(Fingerprint.digest(order(CART, Duration.ofMinutes(2))));
  }

  @Test
  void digestIsSha256OfCanonicalForm() throws Exception {
    byte[] canonical = "s5:order;t;-;-;-;n1;n2;".getBytes(StandardCharsets.UTF_8);
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(canonical);
    String stored = Fingerprint.digest(order(CART, null));
    assertThat(stored).hasSize(43);
    assertThat(Base64.getDecoder().decode(stored)).isEqualTo(digest);
  }

  @Test
  void taxRatesHaveStoredCanonicalForm() throws Exception {
    byte[] canonical =
        "s5:order;t;-;-;-;n1;n2;s3:tax;f;s7:HALF_UP;-;s2:20;".getBytes(StandardCharsets.UTF_8);
    String stored = Fingerprint.digest(order(CART.tax(TaxRates.percentAdded(20)), null));
    assertThat(Base64.getDecoder().decode(stored))
        .isEqualTo(MessageDigest.getInstance("SHA-256").digest(canonical));
  }

  private static PlaceOrder order(Checkout cart, Duration unpaidFor) {
    return new PlaceOrder(cart, new NewOrderWriter.Terms(unpaidFor, false, null));
  }
}
