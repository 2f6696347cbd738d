package io.orderingengine.jdbi.imports;

import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Copies provider payments and their refunds, keyed by payment reference. The engine can then find
 * an order by its payment, and does not count a payment twice if the provider repeats a webhook.
 */
final class ProviderPaymentCopier {
  /**
   * The length to which a payment reference is truncated if several orders share it. This leaves
   * room to append an order id.
   */
  private static final int MAX_SHARED = 230;

  /**
   * For each payment reference that several orders share, the id of the first such order that was
   * copied. The id is 0 until one of those orders is copied.
   */
  private final Map<String, Long> shared = new HashMap<>();

  /**
   * Marks a payment reference as shared by several orders. Only the first order to be copied keeps
   * the reference unchanged.
   */
  void share(String reference) {
    shared.put(reference, 0L);
  }

  /**
   * Adds an order's provider payments and refunds to {@code rows}.
   *
   * @param reference the reference of the order's first payment
   * @param received the total amount received through the provider
   * @param refunded the part of {@code received} that was refunded
   * @return whether the first payment accounts for the whole received amount
   */
  boolean add(
      SourceOrder order,
      String reference,
      long received,
      long refunded,
      Instant at,
      ImportIdGenerator ids,
      Changes.Builder rows) {
    checkRefundsNameTheirPayment(order, received - refunded);
    List<PaymentShare> parts =
        withRefundedOverpayment(order, parts(order, reference, received - refunded, refunded));
    insert(order, parts, at, ids, rows);
    return parts.size() == 1
        && parts.get(0).reference.equals(reference)
        && parts.get(0).overpaid == 0;
  }

  /** Adds the refunded provider payments of an order that the balance has paid. */
  void addRefunded(SourceOrder order, Instant at, ImportIdGenerator ids, Changes.Builder rows) {
    insert(order, withRefundedOverpayment(order, List.of()), at, ids, rows);
  }

  /**
   * Asks about a refund that could belong to several payments. After a wrong guess, the engine
   * would send later refunds to a payment that has no money left.
   *
   * @param kept what the providers still hold for the order
   */
  private static void checkRefundsNameTheirPayment(SourceOrder order, long kept) {
    Map<String, Long> left = amountsByReference(order);
    left.replaceAll((name, amount) -> amount - order.payments().returned().getOrDefault(name, 0L));
    left.values().removeIf(amount -> amount <= 0);
    long unnamed =
        left.values().stream().mapToLong(Long::longValue).sum()
            - kept
            - order.money().overpayment(order.bill().payment());
    if (kept > 0 && unnamed > 0 && left.size() > 1) {
      String names =
          left.keySet().stream()
              .map(name -> name.isEmpty() ? "no reference" : name)
              .collect(Collectors.joining(" or "));
      order.row().report(ImportProblem.REFUND_WITHOUT_PAYMENT, unnamed, names);
    }
  }

  private void insert(
      SourceOrder order,
      List<PaymentShare> parts,
      Instant at,
      ImportIdGenerator ids,
      Changes.Builder rows) {
    long id = order.row().id();
    RepaymentReason reason = order.isLive() ? RepaymentReason.REFUND : RepaymentReason.CANCELLATION;
    for (PaymentShare part : parts) {
      String name = uniqueReference(order, part.reference);
      rows.insert(
          Table.OUTSIDE_PAYMENTS,
          new OutsidePaymentRow(ids.next(), id, name, part.total(), false, at, at));
      if (part.refunded > 0) {
        rows.insert(
            Table.REPAYMENTS,
            RepaymentRow.imported(ids.next(), id, reason.name(), name, part.refunded, at));
      }
      if (part.overpaid > 0) {
        String unusable = RepaymentReason.UNUSABLE_PAYMENT.name();
        rows.insert(
            Table.REPAYMENTS,
            RepaymentRow.imported(ids.next(), id, unusable, name, part.overpaid, at));
      }
    }
  }

  /**
   * One provider payment, split into the amount that the shop kept, the refunds of the order, and
   * the overpayment that the shop has sent back.
   */
  private record PaymentShare(String reference, long kept, long refunded, long overpaid) {
    long total() {
      return kept + refunded + overpaid;
    }
  }

  /**
   * Adds the overpayments that have gone back. Without them, the provider's next report of such a
   * payment would look like new money, and be refunded a second time.
   */
  private static List<PaymentShare> withRefundedOverpayment(
      SourceOrder order, List<PaymentShare> parts) {
    Map<String, PaymentShare> all = new LinkedHashMap<>();
    parts.forEach(part -> all.put(part.reference, part));
    long rest = order.money().refundedOverpayment();
    for (var payment : amountsByReference(order).entrySet()) {
      String name = payment.getKey();
      PaymentShare part = all.getOrDefault(name, new PaymentShare(name, 0, 0, 0));
      long overpaid = Math.min(rest, payment.getValue() - part.total());
      if (!name.isEmpty() && overpaid > 0) {
        all.put(name, new PaymentShare(name, part.kept, part.refunded, overpaid));
        rest -= overpaid;
      }
    }
    return List.copyOf(all.values());
  }

  private static Map<String, Long> amountsByReference(SourceOrder order) {
    Map<String, Long> amounts = new LinkedHashMap<>();
    for (SourceRow payment : order.money().providerPayments()) {
      amounts.merge(payment.textOrEmpty("reference"), payment.amount("amount"), Long::sum);
    }
    return amounts;
  }

  /**
   * Distributes an order's kept and refunded amounts over its payments. The first payment receives
   * the remainder.
   */
  private static List<PaymentShare> parts(
      SourceOrder order, String first, long kept, long refunded) {
    Map<String, Long> amounts = otherPayments(order, first, kept + refunded);
    List<PaymentShare> parts = new ArrayList<>();
    long remainingKept = kept;
    long remainingRefunded = refunded;
    for (var other : amounts.entrySet()) {
      long amount = other.getValue();
      long returned = order.payments().returned().getOrDefault(other.getKey(), 0L);
      long shareKept = Math.min(remainingKept, Math.max(0, amount - returned));
      long shareRefunded = Math.min(remainingRefunded, amount - shareKept);
      String name = other.getKey().isEmpty() ? inventReference(order) : other.getKey();
      parts.add(new PaymentShare(name, shareKept, shareRefunded, 0));
      remainingKept -= shareKept;
      remainingRefunded -= shareRefunded;
    }
    parts.add(0, new PaymentShare(first, remainingKept, remainingRefunded, 0));
    parts.removeIf(part -> part.total() == 0);
    return parts;
  }

  /**
   * Returns the amounts of the payments after the first, by reference. Beside a payment with a
   * reference, those without one form a payment of their own, under the empty reference, because
   * the provider would refuse to refund their money. They count only as far as the others do not
   * cover the total, because they may be copies.
   */
  private static Map<String, Long> otherPayments(SourceOrder order, String first, long total) {
    Map<String, Long> amounts = amountsByReference(order);
    long unnamed = Objects.requireNonNullElse(amounts.remove(""), 0L);
    long uncovered = total - amounts.values().stream().mapToLong(Long::longValue).sum();
    boolean hasReference = amounts.remove(first) != null;
    if (hasReference && order.money().received() >= 0 && Math.min(unnamed, uncovered) > 0) {
      amounts.put("", Math.min(unnamed, uncovered));
    }
    return amounts;
  }

  private static String inventReference(SourceOrder order) {
    SourceRow payment =
        order.money().providerPayments().stream()
            .filter(each -> each.text("reference") == null)
            .findFirst()
            .orElseThrow();
    order.row().report(ImportProblem.PAID_OUTSIDE);
    return "payment " + (payment.id() == 0 ? "of order " + order.row().id() : payment.id());
  }

  /**
   * Returns a unique payment reference. Appends the order's id if another order already uses the
   * reference.
   */
  private String uniqueReference(SourceOrder order, String reference) {
    long id = order.row().id();
    Long owner = shared.computeIfPresent(reference, (key, first) -> first == 0 ? id : first);
    if (owner == null || owner == id) {
      return reference;
    }
    order.row().report(ImportProblem.REFERENCE_SHARED);
    return reference.substring(0, Math.min(reference.length(), MAX_SHARED)) + " #" + id;
  }
}
