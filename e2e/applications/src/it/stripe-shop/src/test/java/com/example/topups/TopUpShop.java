package com.example.topups;

import com.stripe.exception.StripeException;
import io.orderingengine.examples.providers.StripeTopUps;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.view.RedirectView;

/** An application with JPA and Spring Security that takes top-ups as balances.md describes. */
@SpringBootApplication
class TopUpShop {
  @Bean
  SecurityFilterChain security(HttpSecurity http) throws Exception {
    // tag::topUpSecurity[]
    http.csrf(csrf -> csrf.ignoringRequestMatchers("/stripe/webhook"));
    http.authorizeHttpRequests(paths -> paths.requestMatchers("/stripe/webhook").permitAll());
    // end::topUpSecurity[]
    return http.authorizeHttpRequests(paths -> paths.anyRequest().authenticated()).build();
  }

  @RestController
  @Transactional
  static class Wallet {
    private final StripeTopUps topUps;

    Wallet(StripeTopUps topUps) {
      this.topUps = topUps;
    }

    // tag::topUpWebhook[]
    @PostMapping("/stripe/webhook")
    public void webhook(@RequestBody String event) throws StripeException {
      topUps.handleWebhook(event);
    }

    // end::topUpWebhook[]

    public RedirectView topUp(UserId userId) throws StripeException {
      topUps.collectDebt(userId); // with gap locks, this read and the insert would deadlock
      // tag::topUpStart[]
      return new RedirectView(topUps.start(userId, Money.of(5_000), "https://shop.example/wallet"));
      // end::topUpStart[]
    }

    public long payOut(UserId userId) {
      // tag::topUpPayout[]
      Money onItsWay = topUps.payOut(userId);
      // end::topUpPayout[]
      return onItsWay.amount();
    }

    public void inTransaction(Runnable work) {
      work.run();
    }
  }

  /** Keeps the scheduled task, so that a test decides when it runs. */
  @Component
  @SuppressWarnings("serial")
  static class ManualScheduler extends ThreadPoolTaskScheduler {
    volatile Runnable task;

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
      this.task = task;
      return null;
    }
  }
}
