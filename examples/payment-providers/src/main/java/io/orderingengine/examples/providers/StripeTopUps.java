package io.orderingengine.examples.providers;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.BalanceTransaction;
import com.stripe.model.Dispute;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.net.RequestOptions;
import com.stripe.param.DisputeListParams;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.RefundListParams;
import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.param.checkout.SessionCreateParams.AutomaticTax;
import com.stripe.param.checkout.SessionCreateParams.LineItem;
import com.stripe.param.checkout.SessionCreateParams.ManagedPayments;
import com.stripe.param.checkout.SessionCreateParams.PaymentIntentData;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.Money;
import io.orderingengine.value.RejectedException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tops up balances through Stripe Checkout, and pays them back to the cards. The table and the
 * setup are in docs/integrations/balances.md#topping-up-by-card. Thread-safe.
 *
 * <p>Every change locks the customer's rows, and commits them together with her balance, so the
 * engine must join Spring's transactions. Each row has added {@code held + debt - payout} to the
 * balance. A payout is committed before it is sent, so a rollback cannot restore money that has
 * left.
 */
public final class StripeTopUps {
  private static final Logger LOGGER = System.getLogger(StripeTopUps.class.getName());
  private static final String TOP_UP = "card_top_up";
  private static final String EVENTS =
      "checkout\\.session\\.completed|payment_intent\\.succeeded|(charge\\.)?(refund|dispute).*";

  /** A locked row of {@code card_top_up}. */
  private static final class TopUp {
    final String id;
    final UserId userId;
    final long amount;
    final long startedAt;
    String paymentId; // empty until the customer has paid
    long held; // the payment, less its refunds and chargebacks
    long debt; // still to take from the balance; if negative, still to credit
    long payout; // taken from the balance, but not yet refunded
    boolean sending; // Stripe may have received the payout
    int payouts;

    TopUp(ResultSet row) throws SQLException {
      id = row.getString("id");
      userId = UserId.of(row.getLong("user_id"));
      amount = row.getLong("amount");
      startedAt = row.getLong("started_at");
      paymentId = row.getString("payment_id");
      held = row.getLong("held");
      debt = row.getLong("debt");
      payout = row.getLong("payout");
      sending = row.getBoolean("sending");
      payouts = row.getInt("payouts");
    }

    String payoutKey() {
      return id + "/" + payouts;
    }

    /** Releases the payout's money, which covers its refund or else returns to the balance. */
    void endPayout() {
      debt -= payout;
      payout = 0;
      sending = false;
    }
  }

  private final OrderingEngine engine;
  private final JdbcTemplate database;
  private final TransactionTemplate transaction;
  private final StripeClient stripe;
  private final String currency;

  /** Creates the top-ups of a shop whose amounts are in {@code currency}, such as {@code USD}. */
  public StripeTopUps(
      OrderingEngine engine,
      JdbcTemplate database,
      PlatformTransactionManager transactions,
      StripeClient stripe,
      String currency) {
    this.engine = engine;
    this.database = database;
    this.stripe = stripe;
    this.currency = currency.strip().toLowerCase(Locale.ROOT);
    if (List.of("isk", "mga", "ugx").contains(this.currency)) {
      throw new IllegalArgumentException("Stripe's unit of " + currency + " is not the engine's");
    }
    transaction = new TransactionTemplate(transactions);
    transaction.setIsolationLevel(TransactionTemplate.ISOLATION_READ_COMMITTED);
  }

  /** Starts a top-up, and returns the URL of the Checkout page on which the customer pays it. */
  public String start(UserId userId, Money amount, String returnUrl) throws StripeException {
    if (!amount.isPositive()) {
      throw new IllegalArgumentException("a top-up must be positive, but is " + amount);
    }
    if (engine.balances().find(userId).isEmpty()) {
      throw new RejectedException(new UserNotFound(userId));
    }
    String id = UUID.randomUUID().toString();
    var price = LineItem.PriceData.builder().setCurrency(currency).setUnitAmount(amount.amount());
    price.setProductData(LineItem.PriceData.ProductData.builder().setName("Top-up").build());
    var session =
        SessionCreateParams.builder()
            .setMode(SessionCreateParams.Mode.PAYMENT)
            .addPaymentMethodType(SessionCreateParams.PaymentMethodType.CARD)
            .addLineItem(LineItem.builder().setQuantity(1L).setPriceData(price.build()).build())
            .setAutomaticTax(AutomaticTax.builder().setEnabled(false).build())
            .setManagedPayments(ManagedPayments.builder().setEnabled(false).build())
            .setPaymentIntentData(PaymentIntentData.builder().putMetadata(TOP_UP, id).build())
            .setSuccessUrl(returnUrl)
            .setCancelUrl(returnUrl);
    String url = stripe.v1().checkout().sessions().create(session.build()).getUrl();
    String insert = "INSERT INTO card_top_up (id, user_id, amount, started_at) VALUES (?, ?, ?, ?)";
    long now = System.currentTimeMillis();
    transaction.execute(any -> database.update(insert, id, userId.value(), amount.amount(), now));
    return url;
  }

  /**
   * Updates the top-up that a snapshot event concerns, if any. Only the payment's id is read from
   * the event. If this method throws, respond with an error, so that Stripe repeats the event.
   */
  public void handleWebhook(String body) throws StripeException {
    String paymentId = paymentId(JsonParser.parseString(body).getAsJsonObject());
    if (paymentId.isEmpty() || engine.orders().findByPaymentReference(paymentId).isPresent()) {
      return;
    }
    PaymentIntent payment;
    try {
      payment = stripe.v1().paymentIntents().retrieve(paymentId);
    } catch (StripeException e) {
      if ("resource_missing".equals(e.getCode())) {
        return; // a payment of another account or mode
      }
      throw e;
    }
    String id = payment.getMetadata().get(TOP_UP);
    if (id != null && payment.getStatus().equals("succeeded")) {
      change(id, (topUp, all) -> receive(topUp, payment));
    }
  }

  private static String paymentId(JsonObject event) {
    if (event.has("related_object")) {
      throw new IllegalStateException("top-ups need snapshot events, but Stripe sent a thin event");
    }
    String type = event.get("type").getAsString();
    JsonObject object = event.getAsJsonObject("data").getAsJsonObject("object");
    JsonElement id = object.get(type.startsWith("payment_intent.") ? "id" : "payment_intent");
    return type.matches(EVENTS) && id != null && id.isJsonPrimitive() ? id.getAsString() : "";
  }

  private void receive(TopUp topUp, PaymentIntent payment) {
    if (payment.getAmountReceived() != topUp.amount || !payment.getCurrency().equals(currency)) {
      throw new IllegalStateException(payment.getId() + " has not paid its top-up's exact amount");
    }
    topUp.paymentId = payment.getId();
    refresh(topUp);
  }

  /**
   * Withdraws as much of the balance as the customer's cards have paid, and returns that amount,
   * which is zero while she has a debt. {@link #sendPayouts} refunds it after the commit.
   */
  public Money payOut(UserId userId) {
    return Objects.requireNonNull(transaction.execute(any -> reservePayouts(lock(userId))));
  }

  private Money reservePayouts(List<TopUp> topUps) {
    if (settle(topUps).isPositive()) {
      return Money.ZERO;
    }
    // The least used top-up comes first, so that a closed card does not block every payout.
    topUps.sort(
        Comparator.<TopUp>comparingInt(it -> it.payouts).thenComparing(it -> -it.startedAt));
    long total = 0;
    for (TopUp topUp : topUps) {
      if (topUp.held > 0 && topUp.payout == 0) {
        topUp.payout = take(topUp, topUp.held, "Payout of card payment ");
        if (topUp.payout == 0) {
          break;
        }
        topUp.payouts++;
        save(topUp);
        total += topUp.payout;
      }
    }
    return Money.of(total);
  }

  /** Takes the customer's debt from her balance as far as possible, and returns the rest. */
  public Money collectDebt(UserId userId) {
    return Objects.requireNonNull(transaction.execute(any -> settle(lock(userId))));
  }

  /** Refunds the committed payouts. The next run repeats a payout whose outcome is unknown. */
  @Scheduled(fixedDelay = 10_000)
  public void sendPayouts() {
    if (TransactionSynchronizationManager.isActualTransactionActive()) {
      throw new IllegalStateException("call sendPayouts outside of a transaction");
    }
    String waiting = "SELECT id FROM card_top_up WHERE payout > 0";
    for (String id : database.query(waiting, (row, number) -> row.getString(1))) {
      try {
        change(id, this::prepare);
        change(id, (topUp, all) -> send(topUp));
      } catch (RuntimeException e) {
        LOGGER.log(Level.WARNING, "the payout of top-up " + id + " will be retried", e);
      }
    }
  }

  /**
   * Cancels a payout that its payment no longer covers. A debt cancels a payout only if Stripe
   * cannot have received it.
   */
  private void prepare(TopUp topUp, List<TopUp> all) {
    refresh(topUp); // finds an earlier attempt's refund, even if its idempotency key has expired
    if (topUp.payout > 0) {
      boolean isInDebt = all.stream().anyMatch(it -> it.debt > 0);
      topUp.sending = topUp.payout <= topUp.held && (topUp.sending || !isInDebt);
      if (!topUp.sending) {
        LOGGER.log(Level.WARNING, "a reversal has cancelled the payout of top-up " + topUp.id);
        topUp.endPayout();
      }
    }
  }

  private void send(TopUp topUp) {
    if (topUp.sending) {
      if (!refund(topUp)) {
        topUp.endPayout();
      }
      refresh(topUp);
    }
  }

  /** Requests the payout's refund, and returns false if Stripe has definitely refused it. */
  private boolean refund(TopUp topUp) {
    var refund = RefundCreateParams.builder().setPaymentIntent(topUp.paymentId);
    refund.setAmount(topUp.payout).putMetadata("card_payout", topUp.payoutKey());
    var options = RequestOptions.builder().setIdempotencyKey(topUp.payoutKey()).build();
    try {
      stripe.v1().refunds().create(refund.build(), options);
      return true;
    } catch (StripeException e) {
      boolean isBusy = String.valueOf(e.getCode()).matches(".*_in_use|lock_timeout|rate_limit");
      if (isBusy || !List.of(400, 402).contains(e.getStatusCode())) {
        throw new IllegalStateException("the refund's outcome is unknown", e);
      }
      LOGGER.log(Level.WARNING, "Stripe refused to refund " + topUp.paymentId, e);
      return false;
    }
  }

  /** Asks Stripe how much of the payment the shop holds. The lock keeps the answers in sequence. */
  private void refresh(TopUp topUp) {
    var refunds = RefundListParams.builder().setPaymentIntent(topUp.paymentId).build();
    var disputes = DisputeListParams.builder().setPaymentIntent(topUp.paymentId).build();
    try {
      // tag::topUpRule[]
      long held = topUp.amount;
      for (Refund refund : stripe.v1().refunds().list(refunds).autoPagingIterable()) {
        held -= refund.getStatus().matches("failed|canceled") ? 0 : refund.getAmount();
        if (refund.getMetadata() != null && refund.getMetadata().containsValue(topUp.payoutKey())) {
          topUp.endPayout(); // the balance has already paid for this refund
        }
      }
      for (Dispute dispute : stripe.v1().disputes().list(disputes).autoPagingIterable()) {
        held -= lost(dispute);
      }
      topUp.debt += topUp.held - held; // a negative debt is then credited to the balance
      topUp.held = held;
      // end::topUpRule[]
    } catch (StripeException e) {
      throw new IllegalStateException("cannot read " + topUp.paymentId + " at Stripe", e);
    }
  }

  /** Returns what a dispute has cost, without fees. The account may settle in another currency. */
  private long lost(Dispute dispute) {
    List<BalanceTransaction> moves = dispute.getBalanceTransactions();
    long withdrawn = -moves.stream().mapToLong(move -> Math.min(0, move.getAmount())).sum();
    long lost = Math.max(0, -moves.stream().mapToLong(BalanceTransaction::getAmount).sum());
    if (lost == 0 || moves.get(0).getCurrency().equals(currency)) {
      return lost;
    }
    return dispute.getStatus().equals("won") ? 0 : dispute.getAmount() * lost / withdrawn;
  }

  /** Changes one of a customer's top-ups, and then her balance. Ignores another shop's top-up. */
  private void change(String id, BiConsumer<TopUp, List<TopUp>> change) {
    String owner = "SELECT user_id FROM card_top_up WHERE id = ?";
    transaction.executeWithoutResult(
        any -> {
          for (long userId : database.query(owner, (row, number) -> row.getLong(1), id)) {
            List<TopUp> all = lock(UserId.of(userId));
            TopUp topUp = all.stream().filter(it -> it.id.equals(id)).findAny().orElseThrow();
            String reason = topUp.paymentId.isEmpty() ? "Card payment " : "Restored card payment ";
            change.accept(topUp, all);
            if (topUp.debt < 0) {
              var balances = engine.balances().withReason(reason + topUp.paymentId);
              balances.topUp(topUp.userId, Money.of(-topUp.debt)).orElseThrow();
              topUp.debt = 0;
            }
            save(topUp);
            settle(all);
          }
        });
  }

  /** Takes the debts from the balance, and returns what remains of them. */
  private Money settle(List<TopUp> topUps) {
    for (TopUp topUp : topUps) {
      if (topUp.debt > 0) {
        topUp.debt -= take(topUp, topUp.debt, "Reversal of card payment ");
        save(topUp);
      }
    }
    return Money.of(topUps.stream().mapToLong(it -> it.debt).sum());
  }

  /** Withdraws up to {@code most}. Unlike {@code find}, a rejection never has a stale balance. */
  private long take(TopUp topUp, long most, String reason) {
    var balances = engine.balances().withReason(reason + topUp.paymentId);
    var outcome = balances.withdraw(topUp.userId, Money.of(most));
    if (outcome.rejection().orElse(null) instanceof InsufficientBalance low) {
      return low.available().isPositive() ? take(topUp, low.available().amount(), reason) : 0;
    }
    outcome.orElseThrow();
    return most;
  }

  /** Locks each row by its id, because on MySQL a range lock would block other customers. */
  private List<TopUp> lock(UserId userId) {
    String ids = "SELECT id FROM card_top_up WHERE user_id = ? ORDER BY id";
    String lock = "SELECT * FROM card_top_up WHERE id = ? FOR UPDATE";
    List<TopUp> topUps = new ArrayList<>();
    for (String id : database.query(ids, (row, number) -> row.getString(1), userId.value())) {
      topUps.addAll(database.query(lock, (row, number) -> new TopUp(row), id));
    }
    return topUps;
  }

  private void save(TopUp row) {
    String update =
        "UPDATE card_top_up SET payment_id = ?, held = ?, debt = ?, payout = ?, "
            + "sending = ?, payouts = ? WHERE id = ?";
    database.update(
        update, row.paymentId, row.held, row.debt, row.payout, row.sending, row.payouts, row.id);
  }
}
