package io.orderingengine.internal.report;

import io.orderingengine.order.OrderId;
import io.orderingengine.report.JournalLine;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A line of the journal while its columns are collected. Not thread-safe. */
final class JournalDraft {
  private final Instant time;
  private final JournalLine.Type type;
  private final @Nullable String reason;
  @Nullable String paymentId;
  @Nullable String reference;
  Money providers = Money.ZERO;
  Money manual = Money.ZERO;
  Money topUps = Money.ZERO;
  Money balances = Money.ZERO;
  Money revenue = Money.ZERO;
  Money tax = Money.ZERO;

  JournalDraft(Instant time, JournalLine.Type type, @Nullable String reason) {
    this.time = time;
    this.type = type;
    this.reason = reason;
  }

  boolean movesMoney() {
    return !Stream.of(providers, manual, balances, revenue, tax).allMatch(Money.ZERO::equals);
  }

  JournalLine finish(@Nullable OrderId order, UserId user) {
    return new JournalLine(
        time, type, order, user, paymentId, reference, reason, providers, manual, topUps, balances,
        revenue, tax);
  }
}
