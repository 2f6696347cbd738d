package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code repayment}: a refund that is owed through a payment provider, or an entry of an
 * order's payment ledger. A payment holds what it has received, less its rows without {@code
 * failedAt}.
 *
 * @param reason the name of a {@link io.orderingengine.order.RepaymentReason}
 * @param cause the row's own id; before version 5 of the tables the refund, order or payment that
 *     it was owed for
 * @param reference the reference of the payment through which it goes back
 * @param doneAt when it stopped being due, also by failing or being withdrawn; null while it is due
 * @param idempotencyKey under which the application sends it; null for rows from before version 5
 *     of the tables
 * @param movement what the provider calls it, if it has reported it; otherwise null
 * @param failedAt when it failed or was withdrawn, or null. Such a row is not due, so {@code
 *     doneAt} is set too
 * @param claimedUntil until when one sender has it reserved, or null
 * @param kind the kind of ledger entry; null if it is owed, withdrawn, or of an unknown kind
 * @param matchedAmount the part of a reported refund that an earlier row without a provider's id
 *     had recorded already, or null
 * @param attempts how often the engine has tried to send it, or null
 * @param attemptedAt when it was first sent, as long as the outcome is unknown; otherwise null
 * @param retryAt the earliest time of the next attempt, or null
 * @param lastError why the last attempt failed, or null
 */
public record RepaymentRow(
    long id,
    long orderId,
    @Column(KEY) String reason,
    @Column(KEY) String cause,
    String reference,
    long amount,
    @Column(STATE) @Nullable Instant doneAt,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt,
    @Nullable String idempotencyKey,
    @Column(STATE) @Nullable String movement,
    @Column(STATE) @Nullable Instant failedAt,
    @Column(STATE) @Nullable Instant claimedUntil,
    @Column(STATE) @Nullable String kind,
    @Column(STATE) @Nullable Long matchedAmount,
    @Column(STATE) @Nullable Long attempts,
    @Column(STATE) @Nullable Instant attemptedAt,
    @Column(STATE) @Nullable Instant retryAt,
    @Column(STATE) @Nullable String lastError)
    implements Row {
  /**
   * A row of version 5 of the tables.
   *
   * @deprecated Use the canonical constructor, which takes all components.
   */
  @Deprecated
  public RepaymentRow(
      long id,
      long orderId,
      String reason,
      String cause,
      String reference,
      long amount,
      @Nullable Instant doneAt,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable String idempotencyKey,
      @Nullable String movement,
      @Nullable Instant failedAt,
      @Nullable Instant claimedUntil) {
    this(
        id,
        orderId,
        reason,
        cause,
        reference,
        amount,
        doneAt,
        createdAt,
        modifiedAt,
        idempotencyKey,
        movement,
        failedAt,
        claimedUntil,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /**
   * Money that was owed before version 5 of the tables.
   *
   * @deprecated Use the canonical constructor, which takes all components.
   */
  @Deprecated
  public RepaymentRow(
      long id,
      long orderId,
      String reason,
      String cause,
      String reference,
      long amount,
      @Nullable Instant doneAt,
      Instant createdAt,
      Instant modifiedAt) {
    this(
        id,
        orderId,
        reason,
        cause,
        reference,
        amount,
        doneAt,
        createdAt,
        modifiedAt,
        null,
        null,
        null,
        null);
  }

  /**
   * Money that is owed from now on.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public static RepaymentRow due(
      long id, long orderId, String reason, String reference, long amount, Instant at) {
    return new RepaymentRow(
        id, orderId, reason, Long.toString(id), reference, amount, null, at, at);
  }

  /**
   * Whether the money has gone back, or will.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public boolean isCounted() {
    return failedAt == null;
  }

  /**
   * The row with the key under which the application sends it.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public RepaymentRow withKey(String key) {
    return new RepaymentRow(
        id,
        orderId,
        reason,
        cause,
        reference,
        amount,
        doneAt,
        createdAt,
        modifiedAt,
        key,
        movement,
        failedAt,
        claimedUntil,
        kind,
        matchedAmount,
        attempts,
        attemptedAt,
        retryAt,
        lastError);
  }

  /**
   * The row, reserved for one sender.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public RepaymentRow claimed(Instant until, Instant at) {
    return with(doneAt, movement, failedAt, until, at);
  }

  /**
   * The row, returned now.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public RepaymentRow done(Instant at) {
    return with(at, movement, null, claimedUntil, at);
  }

  /**
   * The row, returned as the provider has reported it.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public RepaymentRow reported(String movement, Instant at) {
    return with(doneAt == null ? at : doneAt, movement, failedAt, claimedUntil, at);
  }

  /**
   * The row, failed or withdrawn now.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public RepaymentRow failed(Instant at) {
    return with(doneAt == null ? at : doneAt, movement, at, claimedUntil, at);
  }

  private RepaymentRow with(
      @Nullable Instant done,
      @Nullable String movement,
      @Nullable Instant failed,
      @Nullable Instant claimed,
      Instant at) {
    return new RepaymentRow(
        id,
        orderId,
        reason,
        cause,
        reference,
        amount,
        done,
        createdAt,
        Table.later(modifiedAt, at),
        idempotencyKey,
        movement,
        failed,
        claimed,
        kind,
        matchedAmount,
        attempts,
        attemptedAt,
        retryAt,
        lastError);
  }
}
