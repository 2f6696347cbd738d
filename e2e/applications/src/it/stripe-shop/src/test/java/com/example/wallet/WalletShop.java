package com.example.wallet;

import com.stripe.exception.StripeException;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.order.Order;
import io.orderingengine.stripe.StripePayments;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.concurrent.Callable;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.view.RedirectView;

/** An application with JPA and Spring Security that takes top-ups as balances.md describes. */
@SpringBootApplication
class WalletShop {
  @RestController
  @Transactional
  static class Wallet {
    private final OrderingEngine engine;
    private final StripePayments stripe;

    Wallet(OrderingEngine engine, StripePayments stripe) {
      this.engine = engine;
      this.stripe = stripe;
    }

    public RedirectView topUp(UserId userId, Money amount, String requestId)
        throws StripeException {
      // tag::placeTopUp[]
      Order topUp = engine.balances().placeTopUp(userId, amount, requestId).orElseThrow();
      String walletPage = "https://shop.example/wallet";
      return new RedirectView(stripe.checkoutUrl(topUp.id(), walletPage).orElse(walletPage));
      // end::placeTopUp[]
    }

    public Money payOut(UserId userId, Money amount, String requestId) {
      // tag::payOut[]
      Balance left = engine.balances().payOut(userId, amount, requestId).orElseThrow();
      // end::payOut[]
      return left.amount();
    }

    public <T> T inTransaction(Callable<T> work) throws Exception {
      return work.call();
    }
  }
}
