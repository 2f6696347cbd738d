package io.orderingengine.spi;

/**
 * Sums over the orders whose {@code payment.paid_at} is in one interval. Leave out the edits that
 * have a {@code sale_amount}: subtract it, their {@code balance_amount} and their {@code
 * fee_amount} from their order's figures, as of one moment.
 *
 * @param interval the index of the interval
 * @param orders the number of orders
 * @param paid the sum of {@code payment_amount - deducted_amount}
 * @param fromBalance the part of {@code paid} that came from balances: all of an order whose
 *     payment has no reference, and otherwise its {@code chosen_balance_amount} or, if that is
 *     null, its {@code balance_amount}
 * @param discounts the sum of {@code discount_amount}
 * @param fees the sum of {@code fee_amount}, each at most its order's part of {@code paid}
 */
public record PaidSums(
    int interval, long orders, long paid, long fromBalance, long discounts, long fees) {}
