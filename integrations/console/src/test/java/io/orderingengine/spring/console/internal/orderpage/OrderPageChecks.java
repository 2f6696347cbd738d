package io.orderingengine.spring.console.internal.orderpage;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.SampledOrderFixture;
import io.orderingengine.value.PageRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a sampled order's receipt and timeline with the customer's balance and the providers'
 * events, neither of which the page reads.
 */
final class OrderPageChecks {
  private static final List<String> PAYMENTS =
      List.of("Paid from balance", "Paid by card or transfer");
  private static final List<String> RETURNS =
      List.of(
          "Refunded to balance",
          "Refunded as store credit",
          "Refunded by provider",
          "Refunded manually",
          "Refund pending",
          "Chargebacks");
  private static final List<String> REDUCTIONS =
      List.of(
          "Discount",
          "Waived",
          "Returned before payment",
          "Returns and refunds",
          "Cancelled",
          "Refunded outside the shop");
  private static final Set<String> SUBTOTALS =
      Set.of("Total", "Total after returns", "Total with the edit", "Paid less refunds");

  private final SampledOrderFixture sample;
  private final Order order;
  private final String page;
  private final String name;
  private final List<RecordedPaymentEvent> events;
  private final Map<String, Long> receipt = new TreeMap<>();
  private final List<String> timeline;

  OrderPageChecks(SampledOrderFixture sample, String name) throws Exception {
    this.sample = sample;
    order = sample.order();
    page = sample.shop.orderPage(sample.id);
    this.name = name + " " + ConsoleFixture.textOf(page);
    events = sample.shop.engine.payments().history(sample.id);
    timeline =
        find("<li>.*?<div>(.*?)(<small>|</div>)", section("timeline"))
            .map(entry -> entry.group(1))
            .toList();
  }

  void run() {
    readReceipt();
    receiptAddsUp();
    receiptAddsUpFromTopToBottom();
    receiptNamesTheDestinations();
    timelineAgreesWithReceipt();
    assertThat(find("class=\"act main\"", page).count()).as(name).isLessThanOrEqualTo(1);
  }

  private void readReceipt() {
    for (MatchResult line : find("<dt>([^<]+).*?</dt><dd>([^<]+)", section("receipt")).toList()) {
      String label = line.group(1);
      long amount = number(line.group(2));
      if (RETURNS.contains(label) || REDUCTIONS.contains(label)) {
        assertThat(amount).as("%s: %s", label, name).isNegative();
      } else if (PAYMENTS.contains(label)) {
        assertThat(amount).as("%s: %s", label, name).isPositive();
      } else if (!label.equals("Paid less refunds") && !label.equals("Total after returns")) {
        assertThat(amount).as("%s: %s", label, name).isNotNegative();
      }
      receipt.merge(label, amount, Long::sum);
    }
  }

  private void receiptAddsUp() {
    same("total", lines(List.of("Goods", "Discount", "Charges", "Fees", "Tax")), line("Total"));
    same("the order's total", line("Total"), order.paymentAmount().amount());
    long held = order.heldFromBalance().plus(order.heldFromProviders()).amount();
    same("payments minus refunds", lines(PAYMENTS) + lines(RETURNS), held);
    same("net paid", receipt.getOrDefault("Paid less refunds", lines(PAYMENTS)), held);
    same("due", line("Amount due") + line("Written off"), order.toPay().amount());
  }

  /** Reads only the displayed numbers: each subtotal adds up, and price less payments is due. */
  private void receiptAddsUpFromTopToBottom() {
    List<Long> sums = new ArrayList<>();
    for (MatchResult block : find("<dl>(.*?)</dl>", section("receipt")).limit(2).toList()) {
      long sum = 0;
      long shown = 0;
      for (MatchResult line : find("<dt>([^<]+).*?</dt><dd>([^<]+)", block.group(1)).toList()) {
        shown = number(line.group(2));
        sum += SUBTOTALS.contains(line.group(1)) ? 0 : shown;
        same(line.group(1), shown, SUBTOTALS.contains(line.group(1)) ? sum : shown);
      }
      same("the last line of a block", shown, sum);
      sums.add(sum);
    }
    same(
        "price less payments", sums.get(0) - sums.get(1), line("Written off") + line("Amount due"));
  }

  private void receiptNamesTheDestinations() {
    same("from balance", line("Paid from balance"), -balanceEntries(BalanceEntryType.USE));
    same("to balance", -line("Refunded to balance"), balanceEntries(BalanceEntryType.REFUND));
    same(
        "credit",
        -line("Refunded as store credit"),
        balanceEntries(BalanceEntryType.STORE_CREDIT) - withdrawnCredit());
    same("received", line("Paid by card or transfer"), sum(events(PaymentEvent.Type.RECEIVED)));
    same(
        "by provider",
        -line("Refunded by provider"),
        sum(refunds().filter(refund -> !refund.isManual())));
    same(
        "manually",
        -line("Refunded manually"),
        sum(refunds().filter(RecordedPaymentEvent::isManual)));
    same(
        "pending",
        -line("Refund pending"),
        sample.shop.engine.payments().pendingRefunds(sample.id).stream()
            .mapToLong(refund -> refund.amount().amount())
            .sum());
  }

  private void timelineAgreesWithReceipt() {
    assertThat(timeline).as(name).isNotEmpty().noneMatch(String::isBlank);
    assertThat(timeline)
        .as(name)
        .noneMatch(entry -> Pattern.compile("(^| )(-\\d|0\\b)").matcher(entry).find());
    same("placed", told("Order placed for #") + told("The price rose by #"), line("Total"));
    same("told from balance", told("Paid # from the balance"), line("Paid from balance"));
    same("told received", told("Received #"), line("Paid by card or transfer"));
    same("told to balance", told("# went back to the balance"), -line("Refunded to balance"));
    same(
        "told credit",
        told("# went to the balance as store credit") - withdrawnCredit(),
        -line("Refunded as store credit"));
    same("told manually", told("# was paid manually"), -line("Refunded manually"));
    same("told waived", told("Waived #"), -line("Waived"));
    same("told reduced", told("The amount due fell by #"), -line("Returned before payment"));
    same(
        "told chargebacks",
        Math.max(0, told("# was charged back") - told("The provider returned #")),
        -line("Chargebacks"));
    same(
        "told by provider",
        told("The provider refunded #")
            + told("# was refunded directly")
            - told("The refund of # failed"),
        -line("Refunded by provider"));
    assertThat(told("# goes back to the original") == 0 || line("Paid by card or transfer") > 0)
        .as(name)
        .isTrue();
    assertThat(timeline.stream().filter(entry -> entry.contains("The order is paid.")).count())
        .as(name)
        .isBetween(
            order.status() == OrderStatus.PAID ? 1L : 0L,
            order.status() == OrderStatus.PLACED && !order.hasPendingEdit() ? 0L : 1L);
  }

  private long withdrawnCredit() {
    return told("The store credit of # was taken back");
  }

  private void same(String what, long actual, long expected) {
    assertThat(actual).as("%s: %s", what, name).isEqualTo(expected);
  }

  private long line(String label) {
    return receipt.getOrDefault(label, 0L);
  }

  private long lines(List<String> labels) {
    return labels.stream().mapToLong(this::line).sum();
  }

  /** Adds the amounts that stand in the timeline in place of the sentence's "#". */
  private long told(String sentence) {
    return find(sentence.replace("#", "([\\d,]+)"), String.join("\n", timeline))
        .mapToLong(match -> number(match.group(1)))
        .sum();
  }

  private long balanceEntries(BalanceEntryType type) {
    return sample
        .shop
        .engine
        .balances()
        .history(sample.customer, PageRequest.oldestFirst(100))
        .items()
        .stream()
        .filter(entry -> entry.type() == type)
        .mapToLong(entry -> entry.amount().amount())
        .sum();
  }

  /** Returns the events that have taken effect, because their payment has arrived. */
  private Stream<RecordedPaymentEvent> events(PaymentEvent.Type type) {
    Set<String> received =
        events.stream()
            .map(RecordedPaymentEvent::event)
            .filter(event -> event.type() == PaymentEvent.Type.RECEIVED)
            .map(PaymentEvent::paymentId)
            .collect(Collectors.toSet());
    return events.stream()
        .filter(each -> each.event().type() == type && received.contains(each.event().paymentId()));
  }

  private Stream<RecordedPaymentEvent> refunds() {
    List<String> failed =
        events(PaymentEvent.Type.REFUND_FAILED).map(each -> each.event().id()).toList();
    return events(PaymentEvent.Type.REFUNDED).filter(each -> !failed.contains(each.event().id()));
  }

  private static long sum(Stream<RecordedPaymentEvent> events) {
    return events.mapToLong(each -> each.event().amount().amount()).sum();
  }

  private String section(String style) {
    int start = page.indexOf("<section class=\"" + style + "\"");
    return page.substring(start, page.indexOf("</section>", start));
  }

  private static Stream<MatchResult> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results();
  }

  private static long number(String text) {
    return Long.parseLong(text.replace(",", ""));
  }
}
