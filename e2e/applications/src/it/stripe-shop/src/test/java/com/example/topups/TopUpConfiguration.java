package com.example.topups;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.providers.StripeTopUps;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.PlatformTransactionManager;

// tag::topUpConfiguration[]
@Configuration
@EnableScheduling // sends the payouts
class TopUpConfiguration {
  @Bean
  StripeTopUps topUps(
      OrderingEngine engine,
      JdbcTemplate database,
      PlatformTransactionManager transactions,
      Environment settings) {
    String prefix = "ordering-engine.stripe.";
    StripeClient stripe =
        StripeClient.builder()
            .setApiKey(settings.getRequiredProperty(prefix + "api-key"))
            .setApiBase(settings.getProperty(prefix + "api-base", Stripe.LIVE_API_BASE))
            .setConnectTimeout(5_000)
            .setReadTimeout(10_000)
            .build();
    String currency = settings.getRequiredProperty(prefix + "currency");
    return new StripeTopUps(engine, database, transactions, stripe, currency);
  }
}
// end::topUpConfiguration[]
