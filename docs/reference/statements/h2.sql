-- A coupon

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

SELECT t0.id, t0.name, t0.email, t0.external_id, t0.created_at, t0.modified_at, t1.id, t1.discount_price, t1.quantity, t1.opening_quantity, t1.validity_micros, t1.issue_from, t1.issue_until, t1.external_id, t1.created_at, t1.modified_at, t1.name, t1.percent, t1.highest_discount, t1.minimum_order, t1.usable_until, t1.earlier_end, t1.stack_level, t2.id, t2.user_id, t2.coupon_id, t2.status, t2.used_at, t2.expired_at, t2.created_at, t3.scope, t3.command, t3.idempotency_key, t3.content, t3.result_id, t3.created_at FROM UNNEST(CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS varchar ARRAY), CAST(? AS varchar ARRAY)) AS d(key0, key1, key2, key3, key4, key5, key6) LEFT JOIN ordering_user AS t0 ON t0.id = d.key0 LEFT JOIN ordering_coupon AS t1 ON t1.id = d.key1 LEFT JOIN ordering_issued_coupon AS t2 ON t2.user_id = d.key2 AND t2.coupon_id = d.key3 LEFT JOIN ordering_command_key AS t3 ON t3.scope = d.key4 AND t3.command = d.key5 AND t3.idempotency_key = d.key6 WHERE TRUE AND CURRENT_TIMESTAMP IS NOT NULL;

SET LOCK_TIMEOUT 2000;

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

BEGIN;

UPDATE ordering_commit_marker AS t SET transaction_number = ?2, used_at = ?3 WHERE t.id = ?1 AND t.transaction_number < ?2 AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = ?4);

INSERT INTO ordering_issued_coupon (id, user_id, coupon_id, status, expired_at, created_at) VALUES (?, ?, ?, ?, ?, ?);

INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (?, ?, ?, ?, ?, ?);

UPDATE ordering_coupon AS t SET quantity = t.quantity + ?2, modified_at = GREATEST(t.modified_at, ?5) WHERE t.id = ?1 AND TRUE AND t.quantity + ?2 >= 0 AND t.opening_quantity IS NOT DISTINCT FROM ?3 AND t.validity_micros IS NOT DISTINCT FROM ?4 AND t.issue_until IS NULL AND t.name IS NULL AND t.usable_until IS NULL AND t.earlier_end IS NULL;

COMMIT;

SET LOCK_TIMEOUT 2000;

-- A checkout of two items with a coupon

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

BEGIN;

UPDATE ordering_commit_marker AS t SET transaction_number = ?2, used_at = ?3 WHERE t.id = ?1 AND t.transaction_number < ?2 AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = ?4);

INSERT INTO ordering_balance_history (id, balance_id, issued_coupon_id, amount, transaction_type, created_at, order_id) VALUES (?, ?, ?, ?, ?, ?, ?);

INSERT INTO ordering_order (id, user_id, issued_coupon_id, order_date, status, total_amount, discount_amount, payment_amount, version, created_at, modified_at, is_shared, coupon_id, is_expired, own_discount) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?);

INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?);

INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?);

INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, created_at, modified_at) VALUES (?, ?, ?, ?, ?, ?, ?);

INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (?, ?, ?, ?, ?, ?);

UPDATE ordering_balance AS t SET balance = t.balance + ?2, modified_at = GREATEST(t.modified_at, ?3) WHERE t.id = ?1 AND TRUE AND t.balance + ?2 >= 0;

UPDATE ordering_issued_coupon AS t SET status = ?3, used_at = ?5, expired_at = ?7 WHERE t.id = ?1 AND TRUE AND t.status IS NOT DISTINCT FROM ?2 AND t.used_at IS NOT DISTINCT FROM ?4 AND t.expired_at IS NOT DISTINCT FROM ?6;

UPDATE ordering_product_details AS t SET stock = t.stock + ?4, modified_at = GREATEST(t.modified_at, ?6) WHERE t.id = ?1 AND TRUE AND t.option_value IS NOT DISTINCT FROM ?2 AND t.price IS NOT DISTINCT FROM ?3 AND t.stock + ?4 >= 0 AND t.on_sale IS NOT DISTINCT FROM ?5 AND t.item_name IS NOT DISTINCT FROM ?7 AND t.per_customer IS NULL AND t.limit_option_id IS NULL AND t.counted_at IS NULL AND t.shortage IS NULL AND t.count_version IS NULL;

UPDATE ordering_product_details AS t SET stock = t.stock + ?4, modified_at = GREATEST(t.modified_at, ?6) WHERE t.id = ?1 AND TRUE AND t.option_value IS NOT DISTINCT FROM ?2 AND t.price IS NOT DISTINCT FROM ?3 AND t.stock + ?4 >= 0 AND t.on_sale IS NOT DISTINCT FROM ?5 AND t.item_name IS NOT DISTINCT FROM ?7 AND t.per_customer IS NULL AND t.limit_option_id IS NULL AND t.counted_at IS NULL AND t.shortage IS NULL AND t.count_version IS NULL;

COMMIT;

SET LOCK_TIMEOUT 2000;

-- A refund of one item

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

SELECT o.id, o.user_id, o.issued_coupon_id, o.order_date, o.status, o.total_amount, o.discount_amount, o.payment_amount, o.external_id, o.expires_at, o.version, o.created_at, o.modified_at, o.shipped_at, o.fee_amount, o.balance_amount, o.other_refunds, o.outside_amount, o.is_shared, o.accepted_at, o.kept_amount, o.chosen_balance_amount, o.deducted_amount, o.settled_amount, o.coupon_id, o.is_expired, o.own_discount, o.open_payments, o.holds, o.term_days, o.edit_count, o.edit_amount, o.earlier_refunds, o.earlier_balance_refunds, o.stacked_coupons, p.id, p.order_id, p.status, p.amount, p.paid_at, p.reference, p.created_at, p.modified_at, i.id, i.order_id, i.product_detail_id, i.unit_price, i.quantity, i.discount_share, i.refunded, i.restocked, i.created_at, i.modified_at, i.name, i.customer_limit_id, i.charge, i.own_discount, i.shipped, i.returned, i.checkout_tax, i.edit_number, i.unsold FROM (SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, t.holds, t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons FROM ordering_order AS t WHERE t.id = ? AND CURRENT_TIMESTAMP IS NOT NULL ORDER BY t.id FETCH FIRST ? ROWS ONLY) AS o JOIN ordering_payment AS p ON p.order_id = o.id JOIN ordering_order_item AS i ON i.order_id = o.id ORDER BY o.id, i.id;

SET LOCK_TIMEOUT 2000;

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

SELECT t0.id, t0.user_id, t0.balance, t0.created_at, t0.modified_at, t1.id, t1.product_id, t1.option_value, t1.price, t1.stock, t1.on_sale, t1.external_id, t1.created_at, t1.modified_at, t1.item_name, t1.per_customer, t1.limit_option_id, t1.counted_at, t1.shortage, t1.count_version, t2.id, t2.user_id, t2.issued_coupon_id, t2.order_date, t2.status, t2.total_amount, t2.discount_amount, t2.payment_amount, t2.external_id, t2.expires_at, t2.version, t2.created_at, t2.modified_at, t2.shipped_at, t2.fee_amount, t2.balance_amount, t2.other_refunds, t2.outside_amount, t2.is_shared, t2.accepted_at, t2.kept_amount, t2.chosen_balance_amount, t2.deducted_amount, t2.settled_amount, t2.coupon_id, t2.is_expired, t2.own_discount, t2.open_payments, t2.holds, t2.term_days, t2.edit_count, t2.edit_amount, t2.earlier_refunds, t2.earlier_balance_refunds, t2.stacked_coupons, t3.id, t3.order_id, t3.product_detail_id, t3.unit_price, t3.quantity, t3.discount_share, t3.refunded, t3.restocked, t3.created_at, t3.modified_at, t3.name, t3.customer_limit_id, t3.charge, t3.own_discount, t3.shipped, t3.returned, t3.checkout_tax, t3.edit_number, t3.unsold, t4.id, t4.order_id, t4.status, t4.amount, t4.paid_at, t4.reference, t4.created_at, t4.modified_at, t5.scope, t5.command, t5.idempotency_key, t5.content, t5.result_id, t5.created_at FROM UNNEST(CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS varchar ARRAY), CAST(? AS varchar ARRAY)) AS d(key0, key1, key2, key3, key4, key5, key6, key7) LEFT JOIN ordering_balance AS t0 ON t0.id = d.key0 LEFT JOIN ordering_product_details AS t1 ON t1.id = d.key1 LEFT JOIN ordering_order AS t2 ON t2.id = d.key2 LEFT JOIN ordering_order_item AS t3 ON t3.id = d.key3 LEFT JOIN ordering_payment AS t4 ON t4.id = d.key4 LEFT JOIN ordering_command_key AS t5 ON t5.scope = d.key5 AND t5.command = d.key6 AND t5.idempotency_key = d.key7 WHERE TRUE AND CURRENT_TIMESTAMP IS NOT NULL;

SET LOCK_TIMEOUT 2000;

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

BEGIN;

UPDATE ordering_commit_marker AS t SET transaction_number = ?2, used_at = ?3 WHERE t.id = ?1 AND t.transaction_number < ?2 AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = ?4);

INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at, order_id) VALUES (?, ?, ?, ?, ?, ?);

INSERT INTO ordering_refund (id, order_id, amount, created_at, units) VALUES (?, ?, ?, ?, ?);

INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id) VALUES (?, ?, ?, ?, ?);

INSERT INTO ordering_refund_item (id, order_id, refund_id, order_item_id, quantity, price, discount_share, charge, withheld, created_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?);

INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (?, ?, ?, ?, ?, ?);

UPDATE ordering_balance AS t SET balance = t.balance + ?2, modified_at = GREATEST(t.modified_at, ?3) WHERE t.id = ?1 AND TRUE AND t.balance + ?2 >= 0;

UPDATE ordering_product_details AS t SET stock = t.stock + ?4, modified_at = GREATEST(t.modified_at, ?6) WHERE t.id = ?1 AND TRUE AND t.option_value IS NOT DISTINCT FROM ?2 AND t.price IS NOT DISTINCT FROM ?3 AND t.stock + ?4 >= 0 AND t.on_sale IS NOT DISTINCT FROM ?5 AND t.item_name IS NOT DISTINCT FROM ?7 AND t.per_customer IS NULL AND t.limit_option_id IS NULL AND t.counted_at IS NULL AND t.shortage IS NULL AND t.count_version IS NULL;

UPDATE ordering_order AS t SET issued_coupon_id = ?3, status = ?5, total_amount = ?7, discount_amount = ?9, payment_amount = ?11, version = ?13, modified_at = GREATEST(t.modified_at, ?14), coupon_id = ?16, is_expired = ?18, own_discount = ?20 WHERE t.id = ?1 AND TRUE AND t.issued_coupon_id IS NOT DISTINCT FROM ?2 AND t.status IS NOT DISTINCT FROM ?4 AND t.total_amount IS NOT DISTINCT FROM ?6 AND t.discount_amount IS NOT DISTINCT FROM ?8 AND t.payment_amount IS NOT DISTINCT FROM ?10 AND t.expires_at IS NULL AND t.version IS NOT DISTINCT FROM ?12 AND t.shipped_at IS NULL AND t.fee_amount IS NULL AND t.other_refunds IS NULL AND t.outside_amount IS NULL AND t.accepted_at IS NULL AND t.kept_amount IS NULL AND t.chosen_balance_amount IS NULL AND t.deducted_amount IS NULL AND t.settled_amount IS NULL AND t.coupon_id IS NOT DISTINCT FROM ?15 AND t.is_expired IS NOT DISTINCT FROM ?17 AND t.own_discount IS NOT DISTINCT FROM ?19 AND t.open_payments IS NULL AND t.holds IS NULL AND t.term_days IS NULL AND t.edit_count IS NULL AND t.edit_amount IS NULL AND t.earlier_refunds IS NULL AND t.earlier_balance_refunds IS NULL;

UPDATE ordering_order_item AS t SET discount_share = ?3, refunded = ?5, restocked = ?7, modified_at = GREATEST(t.modified_at, ?8) WHERE t.id = ?1 AND TRUE AND t.discount_share IS NOT DISTINCT FROM ?2 AND t.refunded IS NOT DISTINCT FROM ?4 AND t.restocked IS NOT DISTINCT FROM ?6 AND t.shipped IS NULL AND t.returned IS NULL AND t.unsold IS NULL;

UPDATE ordering_payment AS t SET status = ?3, amount = ?5, paid_at = ?7, modified_at = GREATEST(t.modified_at, ?8) WHERE t.id = ?1 AND TRUE AND t.status IS NOT DISTINCT FROM ?2 AND t.amount IS NOT DISTINCT FROM ?4 AND t.paid_at IS NOT DISTINCT FROM ?6 AND t.reference IS NULL;

COMMIT;

SET LOCK_TIMEOUT 2000;

-- An order to be paid by card

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

BEGIN;

UPDATE ordering_commit_marker AS t SET transaction_number = ?2, used_at = ?3 WHERE t.id = ?1 AND t.transaction_number < ?2 AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = ?4);

INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, is_shared, coupon_id, is_expired, own_discount) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?);

INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?);

INSERT INTO ordering_payment (id, order_id, status, amount, created_at, modified_at) VALUES (?, ?, ?, ?, ?, ?);

INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (?, ?, ?, ?, ?, ?);

UPDATE ordering_product_details AS t SET stock = t.stock + ?4, modified_at = GREATEST(t.modified_at, ?6) WHERE t.id = ?1 AND TRUE AND t.option_value IS NOT DISTINCT FROM ?2 AND t.price IS NOT DISTINCT FROM ?3 AND t.stock + ?4 >= 0 AND t.on_sale IS NOT DISTINCT FROM ?5 AND t.item_name IS NOT DISTINCT FROM ?7 AND t.per_customer IS NULL AND t.limit_option_id IS NULL AND t.counted_at IS NULL AND t.shortage IS NULL AND t.count_version IS NULL;

COMMIT;

SET LOCK_TIMEOUT 2000;

-- A card payment

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, t.holds, t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons, p.id, p.order_id, p.status, p.amount, p.paid_at, p.reference, p.created_at, p.modified_at, i.id, i.order_id, i.product_detail_id, i.unit_price, i.quantity, i.discount_share, i.refunded, i.restocked, i.created_at, i.modified_at, i.name, i.customer_limit_id, i.charge, i.own_discount, i.shipped, i.returned, i.checkout_tax, i.edit_number, i.unsold FROM ordering_order AS t JOIN ordering_payment AS p ON p.order_id = t.id JOIN ordering_order_item AS i ON i.order_id = t.id WHERE t.id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.reference, t.received, t.is_refused, t.created_at, t.modified_at FROM ordering_outside_payment AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.reason, t.cause, t.reference, t.amount, t.done_at, t.created_at, t.modified_at, t.idempotency_key, t.movement, t.failed_at, t.claimed_until, t.kind, t.matched_amount, t.attempts, t.attempted_at, t.retry_at, t.last_error FROM ordering_repayment AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.reference, t.check_at, t.created_at, t.modified_at FROM ordering_open_payment AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, t.holds, t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons FROM ordering_order AS t WHERE t.id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SET LOCK_TIMEOUT 2000;

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

SELECT t0.id, t0.user_id, t0.issued_coupon_id, t0.order_date, t0.status, t0.total_amount, t0.discount_amount, t0.payment_amount, t0.external_id, t0.expires_at, t0.version, t0.created_at, t0.modified_at, t0.shipped_at, t0.fee_amount, t0.balance_amount, t0.other_refunds, t0.outside_amount, t0.is_shared, t0.accepted_at, t0.kept_amount, t0.chosen_balance_amount, t0.deducted_amount, t0.settled_amount, t0.coupon_id, t0.is_expired, t0.own_discount, t0.open_payments, t0.holds, t0.term_days, t0.edit_count, t0.edit_amount, t0.earlier_refunds, t0.earlier_balance_refunds, t0.stacked_coupons, t1.id, t1.order_id, t1.product_detail_id, t1.unit_price, t1.quantity, t1.discount_share, t1.refunded, t1.restocked, t1.created_at, t1.modified_at, t1.name, t1.customer_limit_id, t1.charge, t1.own_discount, t1.shipped, t1.returned, t1.checkout_tax, t1.edit_number, t1.unsold, t2.id, t2.order_id, t2.status, t2.amount, t2.paid_at, t2.reference, t2.created_at, t2.modified_at, t3.id, t3.order_id, t3.reference, t3.received, t3.is_refused, t3.created_at, t3.modified_at FROM UNNEST(CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS bigint ARRAY), CAST(? AS varchar ARRAY)) AS d(key0, key1, key2, key3) LEFT JOIN ordering_order AS t0 ON t0.id = d.key0 LEFT JOIN ordering_order_item AS t1 ON t1.id = d.key1 LEFT JOIN ordering_payment AS t2 ON t2.id = d.key2 LEFT JOIN ordering_outside_payment AS t3 ON t3.reference = d.key3 WHERE TRUE AND CURRENT_TIMESTAMP IS NOT NULL;

SET LOCK_TIMEOUT 2000;

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

BEGIN;

UPDATE ordering_commit_marker AS t SET transaction_number = ?2, used_at = ?3 WHERE t.id = ?1 AND t.transaction_number < ?2 AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = ?4);

INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at) VALUES (?, ?, ?, ?, ?, ?, ?);

UPDATE ordering_order AS t SET status = ?3, total_amount = ?5, discount_amount = ?7, payment_amount = ?9, expires_at = ?11, version = ?13, modified_at = GREATEST(t.modified_at, ?14), coupon_id = ?16, is_expired = ?18, own_discount = ?20 WHERE t.id = ?1 AND TRUE AND t.issued_coupon_id IS NULL AND t.status IS NOT DISTINCT FROM ?2 AND t.total_amount IS NOT DISTINCT FROM ?4 AND t.discount_amount IS NOT DISTINCT FROM ?6 AND t.payment_amount IS NOT DISTINCT FROM ?8 AND t.expires_at IS NOT DISTINCT FROM ?10 AND t.version IS NOT DISTINCT FROM ?12 AND t.shipped_at IS NULL AND t.fee_amount IS NULL AND t.other_refunds IS NULL AND t.outside_amount IS NULL AND t.accepted_at IS NULL AND t.kept_amount IS NULL AND t.chosen_balance_amount IS NULL AND t.deducted_amount IS NULL AND t.settled_amount IS NULL AND t.coupon_id IS NOT DISTINCT FROM ?15 AND t.is_expired IS NOT DISTINCT FROM ?17 AND t.own_discount IS NOT DISTINCT FROM ?19 AND t.open_payments IS NULL AND t.holds IS NULL AND t.term_days IS NULL AND t.edit_count IS NULL AND t.edit_amount IS NULL AND t.earlier_refunds IS NULL AND t.earlier_balance_refunds IS NULL;

UPDATE ordering_payment AS t SET status = ?3, amount = ?5, paid_at = ?7, reference = ?9, modified_at = GREATEST(t.modified_at, ?10) WHERE t.id = ?1 AND TRUE AND t.status IS NOT DISTINCT FROM ?2 AND t.amount IS NOT DISTINCT FROM ?4 AND t.paid_at IS NOT DISTINCT FROM ?6 AND t.reference IS NOT DISTINCT FROM ?8;

COMMIT;

SET LOCK_TIMEOUT 2000;

-- An order's details

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, t.holds, t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons, p.id, p.order_id, p.status, p.amount, p.paid_at, p.reference, p.created_at, p.modified_at, i.id, i.order_id, i.product_detail_id, i.unit_price, i.quantity, i.discount_share, i.refunded, i.restocked, i.created_at, i.modified_at, i.name, i.customer_limit_id, i.charge, i.own_discount, i.shipped, i.returned, i.checkout_tax, i.edit_number, i.unsold FROM ordering_order AS t JOIN ordering_payment AS p ON p.order_id = t.id JOIN ordering_order_item AS i ON i.order_id = t.id WHERE t.id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.shipment_id, t.order_id, t.order_item_id, t.product_detail_id, t.quantity, t.reference, t.created_at, t.voided_at FROM ordering_shipment_item AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.amount, t.created_at, t.balance_amount, t.deducted_amount, t.released_amount, t.returned_amount, t.units FROM ordering_refund AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.refund_id, t.order_item_id, t.quantity, t.price, t.discount_share, t.charge, t.withheld, t.created_at FROM ordering_refund_item AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.refund_id, t.order_item_id, t.amount, t.created_at FROM ordering_refund_part AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.percent_micros, t.is_default, t.is_included, t.rounding, t.gross_amount, t.tax_amount, t.created_at FROM ordering_order_tax AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.order_item_id, t.percent_micros, t.created_at FROM ordering_order_item_tax AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.metadata_key, t.metadata_value, t.created_at FROM ordering_order_metadata AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.version, t.kind, t.reason, t.created_at FROM ordering_order_reason AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, t.holds, t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons FROM ordering_order AS t WHERE t.id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SET LOCK_TIMEOUT 2000;

-- An order's history

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, t.holds, t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons, p.id, p.order_id, p.status, p.amount, p.paid_at, p.reference, p.created_at, p.modified_at, i.id, i.order_id, i.product_detail_id, i.unit_price, i.quantity, i.discount_share, i.refunded, i.restocked, i.created_at, i.modified_at, i.name, i.customer_limit_id, i.charge, i.own_discount, i.shipped, i.returned, i.checkout_tax, i.edit_number, i.unsold FROM ordering_order AS t JOIN ordering_payment AS p ON p.order_id = t.id JOIN ordering_order_item AS i ON i.order_id = t.id WHERE t.id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.reference, t.received, t.is_refused, t.created_at, t.modified_at FROM ordering_outside_payment AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.reason, t.cause, t.reference, t.amount, t.done_at, t.created_at, t.modified_at, t.idempotency_key, t.movement, t.failed_at, t.claimed_until, t.kind, t.matched_amount, t.attempts, t.attempted_at, t.retry_at, t.last_error FROM ordering_repayment AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.shipment_id, t.order_id, t.order_item_id, t.product_detail_id, t.quantity, t.reference, t.created_at, t.voided_at FROM ordering_shipment_item AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.amount, t.created_at, t.balance_amount, t.deducted_amount, t.released_amount, t.returned_amount, t.units FROM ordering_refund AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.kind, t.amount, t.reference, t.created_at FROM ordering_order_change AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.order_id, t.version, t.kind, t.reason, t.created_at FROM ordering_order_reason AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.replaced_order_id, t.order_id, t.replacements, t.created_at FROM ordering_order_replacement AS t WHERE t.order_id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, t.holds, t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons FROM ordering_order AS t WHERE t.id = ANY(?) AND CURRENT_TIMESTAMP IS NOT NULL;

SET LOCK_TIMEOUT 2000;

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

SELECT t.id, t.balance_id, t.issued_coupon_id, t.amount, t.transaction_type, t.created_at, t.order_id, t.reason FROM ordering_balance_history AS t WHERE t.balance_id = ? AND t.order_id = ? AND t.created_at >= ? AND t.created_at <= ? AND CURRENT_TIMESTAMP IS NOT NULL ORDER BY t.created_at, t.id FETCH FIRST ? ROWS ONLY;

SET LOCK_TIMEOUT 2000;

CALL LOCK_TIMEOUT();

SET LOCK_TIMEOUT 250;

SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, t.holds, t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons FROM ordering_order AS t WHERE t.id = ? AND CURRENT_TIMESTAMP IS NOT NULL ORDER BY t.id FETCH FIRST ? ROWS ONLY;

SET LOCK_TIMEOUT 2000;

