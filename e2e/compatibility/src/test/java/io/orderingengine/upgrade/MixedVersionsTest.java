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
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs seeded random sequences of calls on orders that two versions change, and compares the
 * amounts with the provider's records. {@code -Dmixed.orders} sets the number of orders.
 */
@Tag("everything")
class MixedVersionsTest {
  private static final int STEPS = 8;
  private static final int ORDERS = Integer.getInteger("mixed.orders", 4);

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private final FakeCardProvider provider = new FakeCardProvider();

  /** The running shops, by name. Each call goes to one of them at random. */
  private final Map<String, CardShopDriver> shops = new TreeMap<>();

  @Test
  void previousReleaseSharesOrdersWithThisVersion() {
    DataSource database = DatabaseKind.H2.newDatabase();
    try (CardShopDriver older = Release.PREVIOUS.start(database, clock);
        CardShopDriver newer = new PaymentsApiShopDriver(database, clock)) {
      shops.putAll(Map.of("older", older, "newer", newer));
      finish(begin());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "v5",
        "v6",
        "v7",
        "v8-early",
        "v8",
        "v9",
        "v10",
        "v11",
        "v12",
        "v13",
        "v14",
        "v15"
      })
  void thisVersionFinishesOrdersOfStoppedRelease(String release) {
    DataSource database = StoredShop.load(release + "/card-orders");
    List<History> histories = restore(StoredShop.text(release + "/card-orders.txt"));
    clock.advance(Duration.ofHours((long) STEPS * histories.size())); // past the stored times

    try (CardShopDriver newer = new PaymentsApiShopDriver(database, clock)) {
      shops.put("newer", newer);
      assertThat(newer.drifts()).as("audit after the upgrade").isEmpty();
      finish(histories);
    }
  }

  /** Restores the provider's records, and what the shop is entitled to for each order. */
  private List<History> restore(String records) {
    Map<Long, Long> entitled = new TreeMap<>();
    for (String[] fields : records.lines().map(line -> line.split(" ", -1)).toList()) {
      long order = Long.parseLong(fields[1]);
      long amount = Long.parseLong(fields[3]);
      if (fields[0].equals("ENTITLED")) {
        entitled.put(order, amount);
      } else {
        provider.restore(fields[0], order, fields[2], amount);
      }
    }
    assertThat(entitled).isNotEmpty();
    return entitled.entrySet().stream()
        .map(each -> new History(each.getKey(), each.getValue()))
        .toList();
  }

  private List<History> begin() {
    List<History> histories = IntStream.range(0, ORDERS).mapToObj(History::new).toList();
    histories.forEach(History::run);
    return histories;
  }

  private void finish(List<History> histories) {
    for (History history : histories) {
      history.run();
      history.settle();
    }
    shops.forEach((name, shop) -> assertThat(shop.drifts()).as("audit of %s", name).isEmpty());
  }

  private final class History {
    private final Random random;
    private final List<String> calls = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();
    private final long order;
    private long entitled = PRICE;
    private Webhook chargeback;

    History(int seed) {
      random = new Random(seed);
      calls.add("seed " + seed);
      order = randomShop("place").place();
      report(provider.charge(order, PRICE));
    }

    /** Continues a stored order, whose id is the seed. */
    History(long order, long entitled) {
      this.order = order;
      this.entitled = entitled;
      random = new Random(order);
      calls.add("stored order " + order);
      for (Webhook event : provider.list(FakeCardProvider.paymentOf(order))) {
        switch (event.type()) {
          case REVERSED -> chargeback = event;
          case REINSTATED -> chargeback = null;
          case REFUND_FAILED -> failed.add(event.id());
          case RECEIVED, REFUNDED -> {}
        }
      }
    }

    private CardShopDriver randomShop(String call) {
      String name = List.copyOf(shops.keySet()).get(random.nextInt(shops.size()));
      calls.add(name + " " + call);
      return shops.get(name);
    }

    private void report(Webhook webhook) {
      randomShop(webhook.type() + " " + webhook.id() + " " + webhook.amount()).report(webhook);
    }

    void run() {
      for (int i = 0; i < STEPS; i++) {
        step();
        assertThat(shops.values().stream().map(shop -> shop.toPay(order)).distinct())
            .as("due after %s", calls)
            .hasSize(1);
      }
    }

    void settle() {
      for (int round = 0; round < 2; round++) {
        for (CardShopDriver shop : shops.values()) {
          runJob(shop);
          provider.list(FakeCardProvider.paymentOf(order)).forEach(shop::report);
        }
      }
      long due = Math.min(entitled - provider.held(order), provider.reversed(order));
      for (CardShopDriver shop : shops.values()) {
        assertThat(shop.toPay(order)).as("due after %s", calls).isEqualTo(due);
        assertThat(shop.pendingRefundAmount(order)).as("owed after %s", calls).isZero();
      }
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
        if (!failed.contains(refund.id())) {
          failed.add(refund.id());
          report(provider.fail(refund));
          return;
        }
      }
    }

    /**
     * Creates a chargeback, or reinstates the payment if a chargeback is open. The chargeback's
     * amount (455) differs from the amount of every refund, because version 5 matches payment
     * events by amount.
     */
    private void dispute() {
      if (chargeback == null) {
        chargeback = provider.chargeBack(order, 455);
        report(chargeback);
      } else if (random.nextBoolean()) {
        report(provider.reinstate(chargeback, chargeback.amount()));
        chargeback = null;
      } else {
        report(provider.reinstate(chargeback, 150));
        chargeback = null;
      }
    }
  }
}
