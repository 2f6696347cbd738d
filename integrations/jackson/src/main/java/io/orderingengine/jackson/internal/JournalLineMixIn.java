package io.orderingengine.jackson.internal;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.orderingengine.order.OrderId;
import io.orderingengine.report.JournalLine;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.beans.ConstructorProperties;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Lets Jackson read and write a {@link JournalLine}, which is no record. */
abstract class JournalLineMixIn {
  @ConstructorProperties({
    "time",
    "type",
    "orderId",
    "userId",
    "paymentId",
    "reference",
    "reason",
    "providers",
    "manual",
    "topUps",
    "balances",
    "revenue",
    "tax"
  })
  JournalLineMixIn(
      Instant time,
      JournalLine.Type type,
      @Nullable OrderId orderId,
      UserId userId,
      @Nullable String paymentId,
      @Nullable String reference,
      @Nullable String reason,
      Money providers,
      Money manual,
      Money topUps,
      Money balances,
      @JsonAlias({
            "netSales",
            "NetSales",
            "net_sales",
            "NET_SALES",
            "netsales",
            "net-sales",
            "net.sales"
          })
          Money revenue,
      Money tax) {}

  @JsonProperty
  abstract Instant time();

  @JsonProperty
  abstract JournalLine.Type type();

  @JsonProperty
  abstract @Nullable OrderId orderId();

  @JsonProperty
  abstract UserId userId();

  @JsonProperty
  abstract @Nullable String paymentId();

  @JsonProperty
  abstract @Nullable String reference();

  @JsonProperty
  abstract @Nullable String reason();

  @JsonProperty
  abstract Money providers();

  @JsonProperty
  abstract Money manual();

  @JsonProperty
  abstract Money topUps();

  @JsonProperty
  abstract Money balances();

  @JsonProperty
  abstract Money revenue();

  @JsonProperty
  abstract Money tax();

  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  abstract Money heldByOrders();
}
