package io.orderingengine.upgrade;

import static io.orderingengine.upgrade.CardShopDriver.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.upgrade.FakeCardProvider.Webhook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs seeded random sequences of calls on an order during a rolling upgrade. Each call goes at
 * random to an earlier release or to this version. {@code -Dmixed.orders} sets the number of
 * orders.
 */
@Tag("everything")
class MixedVersionsTest {
  private static final int STEPS = 8;
  private static final int ORDERS = Integer.getInteger("mixed.orders", 4);

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private final FakeCardProvider provider = new FakeCardProvider();

  @ParameterizedTest
  @EnumSource
  void amountsMatchProviderRecords(CompatibleRelease release) throws Exception {
    DataSource database = DatabaseKind.H2.newDatabase();
    try (var classes = new ReleasedJarsClassLoader(release.folder);
        CardShopDriver older = classes.start(release.program, database, clock, true);
        CardShopDriver newer = new PaymentsApiShopDriver(database, clock, true)) {
      for (int seed = 0; seed < ORDERS; seed++) {
        new History(older, newer, seed).run(release);
      }
      // Only longer runs reach a closed mark that versions 5 and 6 fail to clear.
      if (release.schemaVersion < 7 && ORDERS > 30) {
        DocumentedRepair.CLOSED_MARKS.run(database);
      }
      assertThat(older.drifts()).as("audit of %s", release).isEmpty();
      assertThat(newer.drifts()).as("audit of this version").isEmpty();
    }
  }

  private final class History {
    private final CardShopDriver older;
    private final CardShopDriver newer;
    private final Random random;
    private final List<String> calls = new ArrayList<>();
    private final List<Webhook> failed = new ArrayList<>();
    private final long order;
    private long entitled = PRICE;
    private Webhook chargeback;

    History(CardShopDriver older, CardShopDriver newer, int seed) {
      this.older = older;
      this.newer = newer;
      random = new Random(seed);
      calls.add("seed " + seed);
      order = randomShop("place").place();
    }

    private CardShopDriver randomShop(String call) {
      boolean isOlder = random.nextBoolean();
      calls.add((isOlder ? "older " : "newer ") + call);
      return isOlder ? older : newer;
    }

    private void report(Webhook webhook) {
      randomShop(webhook.type() + " " + webhook.id() + " " + webhook.amount()).report(webhook);
    }

    void run(CompatibleRelease release) {
      report(provider.charge(order, PRICE));
      for (int i = 0; i < STEPS; i++) {
        step();
        // Version 5 stores refunds without a type, so the current version treats those refunds as
        // chargebacks.
        long shortfall = older.toPay(order);
        assertThat(newer.toPay(order))
            .as("due after %s", calls)
            .isBetween(Math.min(shortfall, provider.reversed(order)), shortfall);
      }
      for (CardShopDriver shop : List.of(older, newer, older, newer)) {
        runJob(shop);
        provider.list(FakeCardProvider.paymentOf(order)).forEach(shop::report);
      }
      long shortfall = entitled - provider.held(order);
      long due = Math.min(shortfall, provider.reversed(order));
      assertThat(List.of(older.toPay(order), newer.toPay(order)))
          .as("due after %s", calls)
          .containsExactly(release.showsDashboardRefundAsDue() ? shortfall : due, due);
      assertThat(newer.pendingRefundAmount(order)).as("owed after %s", calls).isZero();
    }

    private void step() {
      switch (random.nextInt(10)) {
        case 0, 1, 2 -> refund(100 * (1 + random.nextInt(3)));
        case 3, 4 -> runJob(randomShop("job"));
        case 5 -> repeatWebhook();
        case 6 -> failRefund();
        case 7 -> dispute();
        case 8 -> refundManually();
        default -> cancel();
      }
    }

    private void refund(long amount) {
      if (amount < entitled) {
        randomShop("refund " + amount).refund(order, amount);
        entitled -= amount;
      }
    }

    /**
     * Simulates a manual refund in the provider's dashboard. The webhooks of earlier refunds are
     * delivered first, because version 5 cannot match a webhook to a refund that is already partly
     * matched.
     */
    private void refundManually() {
      provider.sent(order).forEach(this::report);
      report(provider.refundManually(order, 7));
    }

    private void cancel() {
      if (entitled > 0) {
        randomShop("cancel").cancel(order);
        entitled = 0;
      }
    }

    private void runJob(CardShopDriver shop) {
      clock.advance(Duration.ofHours(1));
      provider.forgetKeys();
      shop.sendRefunds(provider);
    }

    private void repeatWebhook() {
      List<Webhook> all = provider.list(FakeCardProvider.paymentOf(order));
      report(all.get(random.nextInt(all.size())));
    }

    private void failRefund() {
      for (Webhook refund : provider.sent(order)) {
        if (!failed.contains(refund)) {
          failed.add(refund);
          report(provider.fail(refund));
          return;
        }
      }
    }

    /**
     * Creates a chargeback, or reinstates the payment if a chargeback is open. The chargeback's
     * amount (455) differs from the amount of every refund, because version 5 matches payment
     * events by amount. Partial reinstatements are sent only to the current version, because
     * version 5 does not support them.
     */
    private void dispute() {
      if (chargeback == null) {
        chargeback = provider.chargeBack(order, 455);
        report(chargeback);
      } else if (random.nextBoolean()) {
        report(provider.reinstate(chargeback, chargeback.amount()));
        chargeback = null;
      } else {
        calls.add("newer REINSTATED " + chargeback.id() + " 150");
        newer.report(provider.reinstate(chargeback, 150));
        chargeback = null;
      }
    }
  }
}
