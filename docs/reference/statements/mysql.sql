-- A coupon

ROLLBACK;
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;
START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY;
SELECT ... AS token, @@transaction_isolation;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t0.id, CAST(t0.name AS BINARY), CAST(t0.email AS BINARY), CAST(t0.external_id AS BINARY), CAST(t0.created_at AS BINARY), CAST(t0.modified_at AS BINARY), t1.id, t1.discount_price, t1.quantity, t1.opening_quantity, t1.validity_micros, CAST(t1.issue_from AS BINARY), CAST(t1.issue_until AS BINARY), CAST(t1.external_id AS BINARY), CAST(t1.created_at AS BINARY), CAST(t1.modified_at AS BINARY), CAST(t1.name AS BINARY), t1.percent, t1.highest_discount, t1.minimum_order, CAST(t1.usable_until AS BINARY), CAST(t1.earlier_end AS BINARY), t1.stack_level, t2.id, t2.user_id, t2.coupon_id, t2.status, CAST(t2.used_at AS BINARY), CAST(t2.expired_at AS BINARY), CAST(t2.created_at AS BINARY), t3.scope, CAST(t3.command AS BINARY), CAST(t3.idempotency_key AS BINARY), CAST(t3.content AS BINARY), t3.result_id, CAST(t3.created_at AS BINARY) FROM (SELECT 1) AS one LEFT JOIN ordering_user AS t0 ON t0.id IN (27) LEFT JOIN ordering_coupon AS t1 ON t1.id IN (9) LEFT JOIN ordering_issued_coupon AS t2 ON t2.user_id = 27 AND t2.coupon_id = 9 LEFT JOIN ordering_command_key AS t3 ON t3.scope = 27 AND t3.command = CONVERT(UNHEX('6973737565') USING utf8mb4) COLLATE utf8mb4_0900_bin AND t3.idempotency_key = CONVERT(UNHEX('636f75706f6e') USING utf8mb4) COLLATE utf8mb4_0900_bin;
ROLLBACK;

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 0;
ROLLBACK;
SET @@transaction_isolation = 'READ-COMMITTED', @@transaction_read_only = @@GLOBAL.transaction_read_only;
START TRANSACTION;
SELECT ... AS token, @@transaction_isolation;
UPDATE ordering_commit_marker AS t FORCE INDEX (PRIMARY) SET transaction_number = ..., used_at = CASE t.id WHEN 10008 THEN TIMESTAMP'...' END WHERE t.id IN (10008) AND 18446744073709551615 + IF(t.transaction_number < ... AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = 1000), 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
UPDATE ordering_coupon AS t FORCE INDEX (PRIMARY) SET quantity = t.quantity + -1, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id IN (9) AND 18446744073709551615 + IF(TRUE AND t.quantity + -1 >= 0 AND t.opening_quantity <=> 10 AND t.validity_micros <=> 31536000000000 AND t.issue_until IS NULL AND t.name IS NULL AND t.usable_until IS NULL AND t.earlier_end IS NULL, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
INSERT INTO ordering_issued_coupon (id, user_id, coupon_id, status, expired_at, created_at) VALUES (30, 27, 9, 'ISSUED', TIMESTAMP'...', TIMESTAMP'...');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (27, _utf8mb4 X'6973737565', _utf8mb4 X'636f75706f6e', _utf8mb4 X'557150597a736b39537758437849567a2f3235764d6134764d4a33625452546a4b376c6439613069394573', 30, TIMESTAMP'...');
COMMIT;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

-- A checkout of two items with a coupon

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 0;
ROLLBACK;
SET @@transaction_isolation = 'READ-COMMITTED', @@transaction_read_only = @@GLOBAL.transaction_read_only;
START TRANSACTION;
SELECT ... AS token, @@transaction_isolation;
UPDATE ordering_commit_marker AS t FORCE INDEX (PRIMARY) SET transaction_number = ..., used_at = CASE t.id WHEN 10001 THEN TIMESTAMP'...' END WHERE t.id IN (10001) AND 18446744073709551615 + IF(t.transaction_number < ... AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = 1000), 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
UPDATE ordering_balance AS t FORCE INDEX (PRIMARY) SET balance = t.balance + -65, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id IN (27) AND 18446744073709551615 + IF(TRUE AND t.balance + -65 >= 0, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
UPDATE ordering_issued_coupon AS t FORCE INDEX (PRIMARY) SET status = 'USED', used_at = TIMESTAMP'...', expired_at = TIMESTAMP'...' WHERE t.id IN (30) AND 18446744073709551615 + IF(TRUE AND t.status <=> 'ISSUED' AND t.used_at <=> NULL AND t.expired_at <=> TIMESTAMP'...', 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
INSERT INTO ordering_balance_history (id, balance_id, issued_coupon_id, amount, transaction_type, created_at, order_id) VALUES (36, 27, 30, -65, 'USE', TIMESTAMP'...', 32);
INSERT INTO ordering_order (id, user_id, issued_coupon_id, order_date, status, total_amount, discount_amount, payment_amount, version, created_at, modified_at, is_shared, coupon_id, is_expired, own_discount) VALUES (32, 27, 30, TIMESTAMP'...', 'PAID', 70, 5, 65, 1, TIMESTAMP'...', TIMESTAMP'...', 0, 9, 0, 0);
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, created_at, modified_at) VALUES (35, 32, 'PAID', 65, TIMESTAMP'...', TIMESTAMP'...', TIMESTAMP'...');
UPDATE ordering_product_details AS t FORCE INDEX (PRIMARY) SET stock = t.stock + -1, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id IN (3, 6) AND 18446744073709551615 + IF(TRUE AND t.option_value <=> CONVERT(UNHEX(CASE t.id WHEN 3 THEN '726564' WHEN 6 THEN '626c7565' END) USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.price <=> CASE t.id WHEN 3 THEN 40 WHEN 6 THEN 30 END AND t.stock + -1 >= 0 AND t.on_sale <=> 1 AND t.item_name <=> CONVERT(UNHEX(CASE t.id WHEN 3 THEN '41636d65204d75672c20726564' WHEN 6 THEN '41636d65204d75672c20626c7565' END) USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.per_customer IS NULL AND t.limit_option_id IS NULL AND t.counted_at IS NULL AND t.shortage IS NULL AND t.count_version IS NULL, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 2);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES (33, 32, 3, 40, 1, 3, 0, 0, TIMESTAMP'...', TIMESTAMP'...', _utf8mb4 X'41636d65204d75672c20726564'), (34, 32, 6, 30, 1, 2, 0, 0, TIMESTAMP'...', TIMESTAMP'...', _utf8mb4 X'41636d65204d75672c20626c7565');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (27, _utf8mb4 X'6f72646572', _utf8mb4 X'6f72646572', _utf8mb4 X'315a725063624d673077462f4b77505846504a554443716f36494c7a5174564775615745534f7849513345', 32, TIMESTAMP'...');
COMMIT;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

-- A refund of one item

SELECT ... AS token, @@transaction_isolation;

SELECT o.id, o.user_id, o.issued_coupon_id, CAST(o.order_date AS BINARY), o.status, o.total_amount, o.discount_amount, o.payment_amount, CAST(o.external_id AS BINARY), CAST(o.expires_at AS BINARY), o.version, CAST(o.created_at AS BINARY), CAST(o.modified_at AS BINARY), CAST(o.shipped_at AS BINARY), o.fee_amount, o.balance_amount, o.other_refunds, o.outside_amount, o.is_shared, CAST(o.accepted_at AS BINARY), o.kept_amount, o.chosen_balance_amount, o.deducted_amount, o.settled_amount, o.coupon_id, o.is_expired, o.own_discount, o.open_payments, CAST(o.holds AS BINARY), o.term_days, o.edit_count, o.edit_amount, o.earlier_refunds, o.earlier_balance_refunds, o.stacked_coupons, p.id, p.order_id, p.status, p.amount, CAST(p.paid_at AS BINARY), CAST(p.reference AS BINARY), CAST(p.created_at AS BINARY), CAST(p.modified_at AS BINARY), i.id, i.order_id, i.product_detail_id, i.unit_price, i.quantity, i.discount_share, i.refunded, i.restocked, CAST(i.created_at AS BINARY), CAST(i.modified_at AS BINARY), CAST(i.name AS BINARY), i.customer_limit_id, i.charge, i.own_discount, i.shipped, i.returned, i.checkout_tax, i.edit_number, i.unsold FROM (SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, t.holds, t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons FROM ordering_order AS t WHERE t.id = ? ORDER BY t.id LIMIT ?) AS o JOIN ordering_payment AS p ON p.order_id = o.id JOIN ordering_order_item AS i ON i.order_id = o.id ORDER BY o.id, i.id;

ROLLBACK;
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;
START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY;
SELECT ... AS token, @@transaction_isolation;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t0.id, t0.user_id, t0.balance, CAST(t0.created_at AS BINARY), CAST(t0.modified_at AS BINARY), t1.id, t1.product_id, CAST(t1.option_value AS BINARY), t1.price, t1.stock, t1.on_sale, CAST(t1.external_id AS BINARY), CAST(t1.created_at AS BINARY), CAST(t1.modified_at AS BINARY), CAST(t1.item_name AS BINARY), t1.per_customer, t1.limit_option_id, CAST(t1.counted_at AS BINARY), t1.shortage, t1.count_version, t2.id, t2.user_id, t2.issued_coupon_id, CAST(t2.order_date AS BINARY), t2.status, t2.total_amount, t2.discount_amount, t2.payment_amount, CAST(t2.external_id AS BINARY), CAST(t2.expires_at AS BINARY), t2.version, CAST(t2.created_at AS BINARY), CAST(t2.modified_at AS BINARY), CAST(t2.shipped_at AS BINARY), t2.fee_amount, t2.balance_amount, t2.other_refunds, t2.outside_amount, t2.is_shared, CAST(t2.accepted_at AS BINARY), t2.kept_amount, t2.chosen_balance_amount, t2.deducted_amount, t2.settled_amount, t2.coupon_id, t2.is_expired, t2.own_discount, t2.open_payments, CAST(t2.holds AS BINARY), t2.term_days, t2.edit_count, t2.edit_amount, t2.earlier_refunds, t2.earlier_balance_refunds, t2.stacked_coupons, t3.id, t3.order_id, t3.product_detail_id, t3.unit_price, t3.quantity, t3.discount_share, t3.refunded, t3.restocked, CAST(t3.created_at AS BINARY), CAST(t3.modified_at AS BINARY), CAST(t3.name AS BINARY), t3.customer_limit_id, t3.charge, t3.own_discount, t3.shipped, t3.returned, t3.checkout_tax, t3.edit_number, t3.unsold, t4.id, t4.order_id, t4.status, t4.amount, CAST(t4.paid_at AS BINARY), CAST(t4.reference AS BINARY), CAST(t4.created_at AS BINARY), CAST(t4.modified_at AS BINARY), t5.scope, CAST(t5.command AS BINARY), CAST(t5.idempotency_key AS BINARY), CAST(t5.content AS BINARY), t5.result_id, CAST(t5.created_at AS BINARY) FROM (SELECT 1) AS one LEFT JOIN ordering_balance AS t0 ON t0.id IN (27) LEFT JOIN ordering_product_details AS t1 ON t1.id IN (3) LEFT JOIN ordering_order AS t2 ON t2.id IN (32) LEFT JOIN ordering_order_item AS t3 ON t3.id IN (33, 34) LEFT JOIN ordering_payment AS t4 ON t4.id IN (35) LEFT JOIN ordering_command_key AS t5 ON t5.scope = 0 AND t5.command = CONVERT(UNHEX('726566756e64') USING utf8mb4) COLLATE utf8mb4_0900_bin AND t5.idempotency_key = CONVERT(UNHEX('726566756e64206f662042656e') USING utf8mb4) COLLATE utf8mb4_0900_bin;
ROLLBACK;

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 0;
ROLLBACK;
SET @@transaction_isolation = 'READ-COMMITTED', @@transaction_read_only = @@GLOBAL.transaction_read_only;
START TRANSACTION;
SELECT ... AS token, @@transaction_isolation;
UPDATE ordering_commit_marker AS t FORCE INDEX (PRIMARY) SET transaction_number = ..., used_at = CASE t.id WHEN 10002 THEN TIMESTAMP'...' END WHERE t.id IN (10002) AND 18446744073709551615 + IF(t.transaction_number < ... AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = 1000), 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
UPDATE ordering_balance AS t FORCE INDEX (PRIMARY) SET balance = t.balance + 37, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id IN (27) AND 18446744073709551615 + IF(TRUE AND t.balance + 37 >= 0, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at, order_id) VALUES (41, 27, 37, 'REFUND', TIMESTAMP'...', 32);
UPDATE ordering_product_details AS t FORCE INDEX (PRIMARY) SET stock = t.stock + 1, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id IN (3) AND 18446744073709551615 + IF(TRUE AND t.option_value <=> CONVERT(UNHEX('726564') USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.price <=> 40 AND t.stock + 1 >= 0 AND t.on_sale <=> 1 AND t.item_name <=> CONVERT(UNHEX('41636d65204d75672c20726564') USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.per_customer IS NULL AND t.limit_option_id IS NULL AND t.counted_at IS NULL AND t.shortage IS NULL AND t.count_version IS NULL, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
UPDATE ordering_order AS t FORCE INDEX (PRIMARY) SET issued_coupon_id = 30, status = 'PAID', total_amount = 70, discount_amount = 5, payment_amount = 65, version = 2, modified_at = GREATEST(t.modified_at, TIMESTAMP'...'), coupon_id = 9, is_expired = 0, own_discount = 0 WHERE t.id IN (32) AND 18446744073709551615 + IF(TRUE AND t.issued_coupon_id <=> 30 AND t.status <=> 'PAID' AND t.total_amount <=> 70 AND t.discount_amount <=> 5 AND t.payment_amount <=> 65 AND t.expires_at IS NULL AND t.version <=> 1 AND t.shipped_at IS NULL AND t.fee_amount IS NULL AND t.other_refunds IS NULL AND t.outside_amount IS NULL AND t.accepted_at IS NULL AND t.kept_amount IS NULL AND t.chosen_balance_amount IS NULL AND t.deducted_amount IS NULL AND t.settled_amount IS NULL AND t.coupon_id <=> 9 AND t.is_expired <=> 0 AND t.own_discount <=> 0 AND t.open_payments IS NULL AND t.holds IS NULL AND t.term_days IS NULL AND t.edit_count IS NULL AND t.edit_amount IS NULL AND t.earlier_refunds IS NULL AND t.earlier_balance_refunds IS NULL, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
UPDATE ordering_order_item AS t FORCE INDEX (PRIMARY) SET discount_share = 3, refunded = 1, restocked = 1, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id IN (33) AND 18446744073709551615 + IF(TRUE AND t.discount_share <=> 3 AND t.refunded <=> 0 AND t.restocked <=> 0 AND t.shipped IS NULL AND t.returned IS NULL AND t.unsold IS NULL, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
UPDATE ordering_payment AS t FORCE INDEX (PRIMARY) SET status = 'PARTLY_REFUNDED', amount = 65, paid_at = TIMESTAMP'...', modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id IN (35) AND 18446744073709551615 + IF(TRUE AND t.status <=> 'PAID' AND t.amount <=> 65 AND t.paid_at <=> TIMESTAMP'...' AND t.reference IS NULL, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
INSERT INTO ordering_refund (id, order_id, amount, created_at, units) VALUES (39, 32, 37, TIMESTAMP'...', 1);
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id) VALUES (38, 3, 1, TIMESTAMP'...', 32);
INSERT INTO ordering_refund_item (id, order_id, refund_id, order_item_id, quantity, price, discount_share, charge, withheld, created_at) VALUES (42, 32, 39, 33, 1, 40, 3, 0, 0, TIMESTAMP'...');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (0, _utf8mb4 X'726566756e64', _utf8mb4 X'726566756e64206f662042656e', _utf8mb4 X'4d74786b42504e5245526a69427478556d4e6a6a686e6c575a796a5a362b4146324d354a6d334c2f773351', 39, TIMESTAMP'...');
COMMIT;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

-- An order to be paid by card

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 0;
ROLLBACK;
SET @@transaction_isolation = 'READ-COMMITTED', @@transaction_read_only = @@GLOBAL.transaction_read_only;
START TRANSACTION;
SELECT ... AS token, @@transaction_isolation;
UPDATE ordering_commit_marker AS t FORCE INDEX (PRIMARY) SET transaction_number = ..., used_at = CASE t.id WHEN 10006 THEN TIMESTAMP'...' END WHERE t.id IN (10006) AND 18446744073709551615 + IF(t.transaction_number < ... AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = 1000), 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, is_shared, coupon_id, is_expired, own_discount) VALUES (52, 43, TIMESTAMP'...', 'PLACED', 40, 0, 40, TIMESTAMP'...', 1, TIMESTAMP'...', TIMESTAMP'...', 0, 0, 0, 0);
INSERT INTO ordering_payment (id, order_id, status, amount, created_at, modified_at) VALUES (54, 52, 'PENDING', 40, TIMESTAMP'...', TIMESTAMP'...');
UPDATE ordering_product_details AS t FORCE INDEX (PRIMARY) SET stock = t.stock + -1, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id IN (3) AND 18446744073709551615 + IF(TRUE AND t.option_value <=> CONVERT(UNHEX('726564') USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.price <=> 40 AND t.stock + -1 >= 0 AND t.on_sale <=> 1 AND t.item_name <=> CONVERT(UNHEX('41636d65204d75672c20726564') USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.per_customer IS NULL AND t.limit_option_id IS NULL AND t.counted_at IS NULL AND t.shortage IS NULL AND t.count_version IS NULL, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES (53, 52, 3, 40, 1, 0, 0, 0, TIMESTAMP'...', TIMESTAMP'...', _utf8mb4 X'41636d65204d75672c20726564');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (43, _utf8mb4 X'6f72646572', _utf8mb4 X'70695f32', _utf8mb4 X'7778556f515251617246665951524f454e6e635174306668724d4a6f6a4b354b6b45376d4b337772735138', 52, TIMESTAMP'...');
COMMIT;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

-- A card payment

ROLLBACK;
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;
START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY;
SELECT ... AS token, @@transaction_isolation;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.user_id, t.issued_coupon_id, CAST(t.order_date AS BINARY), t.status, t.total_amount, t.discount_amount, t.payment_amount, CAST(t.external_id AS BINARY), CAST(t.expires_at AS BINARY), t.version, CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.shipped_at AS BINARY), t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, CAST(t.accepted_at AS BINARY), t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, CAST(t.holds AS BINARY), t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons, p.id, p.order_id, p.status, p.amount, CAST(p.paid_at AS BINARY), CAST(p.reference AS BINARY), CAST(p.created_at AS BINARY), CAST(p.modified_at AS BINARY), i.id, i.order_id, i.product_detail_id, i.unit_price, i.quantity, i.discount_share, i.refunded, i.restocked, CAST(i.created_at AS BINARY), CAST(i.modified_at AS BINARY), CAST(i.name AS BINARY), i.customer_limit_id, i.charge, i.own_discount, i.shipped, i.returned, i.checkout_tax, i.edit_number, i.unsold FROM ordering_order AS t JOIN ordering_payment AS p ON p.order_id = t.id JOIN ordering_order_item AS i ON i.order_id = t.id WHERE t.id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, CAST(t.reference AS BINARY), t.received, t.is_refused, CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY) FROM ordering_outside_payment AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, CAST(t.reason AS BINARY), CAST(t.cause AS BINARY), CAST(t.reference AS BINARY), t.amount, CAST(t.done_at AS BINARY), CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.idempotency_key AS BINARY), CAST(t.movement AS BINARY), CAST(t.failed_at AS BINARY), CAST(t.claimed_until AS BINARY), CAST(t.kind AS BINARY), t.matched_amount, t.attempts, CAST(t.attempted_at AS BINARY), CAST(t.retry_at AS BINARY), CAST(t.last_error AS BINARY) FROM ordering_repayment AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, CAST(t.reference AS BINARY), CAST(t.check_at AS BINARY), CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY) FROM ordering_open_payment AS t WHERE t.order_id = 52;
ROLLBACK;

ROLLBACK;
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;
START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY;
SELECT ... AS token, @@transaction_isolation;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t0.id, t0.user_id, t0.issued_coupon_id, CAST(t0.order_date AS BINARY), t0.status, t0.total_amount, t0.discount_amount, t0.payment_amount, CAST(t0.external_id AS BINARY), CAST(t0.expires_at AS BINARY), t0.version, CAST(t0.created_at AS BINARY), CAST(t0.modified_at AS BINARY), CAST(t0.shipped_at AS BINARY), t0.fee_amount, t0.balance_amount, t0.other_refunds, t0.outside_amount, t0.is_shared, CAST(t0.accepted_at AS BINARY), t0.kept_amount, t0.chosen_balance_amount, t0.deducted_amount, t0.settled_amount, t0.coupon_id, t0.is_expired, t0.own_discount, t0.open_payments, CAST(t0.holds AS BINARY), t0.term_days, t0.edit_count, t0.edit_amount, t0.earlier_refunds, t0.earlier_balance_refunds, t0.stacked_coupons, t1.id, t1.order_id, t1.product_detail_id, t1.unit_price, t1.quantity, t1.discount_share, t1.refunded, t1.restocked, CAST(t1.created_at AS BINARY), CAST(t1.modified_at AS BINARY), CAST(t1.name AS BINARY), t1.customer_limit_id, t1.charge, t1.own_discount, t1.shipped, t1.returned, t1.checkout_tax, t1.edit_number, t1.unsold, t2.id, t2.order_id, t2.status, t2.amount, CAST(t2.paid_at AS BINARY), CAST(t2.reference AS BINARY), CAST(t2.created_at AS BINARY), CAST(t2.modified_at AS BINARY), t3.id, t3.order_id, CAST(t3.reference AS BINARY), t3.received, t3.is_refused, CAST(t3.created_at AS BINARY), CAST(t3.modified_at AS BINARY) FROM (SELECT 1) AS one LEFT JOIN ordering_order AS t0 ON t0.id IN (52) LEFT JOIN ordering_order_item AS t1 ON t1.id IN (53) LEFT JOIN ordering_payment AS t2 ON t2.id IN (54) LEFT JOIN ordering_outside_payment AS t3 ON t3.reference = CONVERT(UNHEX('70695f32') USING utf8mb4) COLLATE utf8mb4_0900_bin;
ROLLBACK;

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 0;
ROLLBACK;
SET @@transaction_isolation = 'READ-COMMITTED', @@transaction_read_only = @@GLOBAL.transaction_read_only;
START TRANSACTION;
SELECT ... AS token, @@transaction_isolation;
UPDATE ordering_commit_marker AS t FORCE INDEX (PRIMARY) SET transaction_number = ..., used_at = CASE t.id WHEN 10007 THEN TIMESTAMP'...' END WHERE t.id IN (10007) AND 18446744073709551615 + IF(t.transaction_number < ... AND NOT EXISTS (SELECT 1 FROM ordering_setting AS s WHERE s.id = 1000), 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
UPDATE ordering_order AS t FORCE INDEX (PRIMARY) SET status = 'PAID', total_amount = 40, discount_amount = 0, payment_amount = 40, expires_at = TIMESTAMP'...', version = 2, modified_at = GREATEST(t.modified_at, TIMESTAMP'...'), coupon_id = 0, is_expired = 0, own_discount = 0 WHERE t.id IN (52) AND 18446744073709551615 + IF(TRUE AND t.issued_coupon_id IS NULL AND t.status <=> 'PLACED' AND t.total_amount <=> 40 AND t.discount_amount <=> 0 AND t.payment_amount <=> 40 AND t.expires_at <=> TIMESTAMP'...' AND t.version <=> 1 AND t.shipped_at IS NULL AND t.fee_amount IS NULL AND t.other_refunds IS NULL AND t.outside_amount IS NULL AND t.accepted_at IS NULL AND t.kept_amount IS NULL AND t.chosen_balance_amount IS NULL AND t.deducted_amount IS NULL AND t.settled_amount IS NULL AND t.coupon_id <=> 0 AND t.is_expired <=> 0 AND t.own_discount <=> 0 AND t.open_payments IS NULL AND t.holds IS NULL AND t.term_days IS NULL AND t.edit_count IS NULL AND t.edit_amount IS NULL AND t.earlier_refunds IS NULL AND t.earlier_balance_refunds IS NULL, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
UPDATE ordering_payment AS t FORCE INDEX (PRIMARY) SET status = 'PAID', amount = 40, paid_at = TIMESTAMP'...', reference = CONVERT(UNHEX('70695f32') USING utf8mb4) COLLATE utf8mb4_0900_bin, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id IN (54) AND 18446744073709551615 + IF(TRUE AND t.status <=> 'PENDING' AND t.amount <=> 40 AND t.paid_at <=> NULL AND t.reference <=> CONVERT(UNHEX(NULL) USING utf8mb4) COLLATE utf8mb4_0900_bin, 0, 1) > 0;
DO ~0 + (ROW_COUNT() <> 1);
INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at) VALUES (56, 52, _utf8mb4 X'70695f32', 40, 0, TIMESTAMP'...', TIMESTAMP'...');
COMMIT;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

-- An order's details

ROLLBACK;
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;
START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY;
SELECT ... AS token, @@transaction_isolation;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.user_id, t.issued_coupon_id, CAST(t.order_date AS BINARY), t.status, t.total_amount, t.discount_amount, t.payment_amount, CAST(t.external_id AS BINARY), CAST(t.expires_at AS BINARY), t.version, CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.shipped_at AS BINARY), t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, CAST(t.accepted_at AS BINARY), t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, CAST(t.holds AS BINARY), t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons, p.id, p.order_id, p.status, p.amount, CAST(p.paid_at AS BINARY), CAST(p.reference AS BINARY), CAST(p.created_at AS BINARY), CAST(p.modified_at AS BINARY), i.id, i.order_id, i.product_detail_id, i.unit_price, i.quantity, i.discount_share, i.refunded, i.restocked, CAST(i.created_at AS BINARY), CAST(i.modified_at AS BINARY), CAST(i.name AS BINARY), i.customer_limit_id, i.charge, i.own_discount, i.shipped, i.returned, i.checkout_tax, i.edit_number, i.unsold FROM ordering_order AS t JOIN ordering_payment AS p ON p.order_id = t.id JOIN ordering_order_item AS i ON i.order_id = t.id WHERE t.id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.shipment_id, t.order_id, t.order_item_id, t.product_detail_id, t.quantity, CAST(t.reference AS BINARY), CAST(t.created_at AS BINARY), CAST(t.voided_at AS BINARY) FROM ordering_shipment_item AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, t.amount, CAST(t.created_at AS BINARY), t.balance_amount, t.deducted_amount, t.released_amount, t.returned_amount, t.units FROM ordering_refund AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, t.refund_id, t.order_item_id, t.quantity, t.price, t.discount_share, t.charge, t.withheld, CAST(t.created_at AS BINARY) FROM ordering_refund_item AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, t.refund_id, t.order_item_id, t.amount, CAST(t.created_at AS BINARY) FROM ordering_refund_part AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, t.percent_micros, t.is_default, t.is_included, CAST(t.rounding AS BINARY), t.gross_amount, t.tax_amount, CAST(t.created_at AS BINARY) FROM ordering_order_tax AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, t.order_item_id, t.percent_micros, CAST(t.created_at AS BINARY) FROM ordering_order_item_tax AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, CAST(t.metadata_key AS BINARY), CAST(t.metadata_value AS BINARY), CAST(t.created_at AS BINARY) FROM ordering_order_metadata AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, t.version, t.kind, CAST(t.reason AS BINARY), CAST(t.created_at AS BINARY) FROM ordering_order_reason AS t WHERE t.order_id = 52;
ROLLBACK;

-- An order's history

ROLLBACK;
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;
START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY;
SELECT ... AS token, @@transaction_isolation;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.user_id, t.issued_coupon_id, CAST(t.order_date AS BINARY), t.status, t.total_amount, t.discount_amount, t.payment_amount, CAST(t.external_id AS BINARY), CAST(t.expires_at AS BINARY), t.version, CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.shipped_at AS BINARY), t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, CAST(t.accepted_at AS BINARY), t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, CAST(t.holds AS BINARY), t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons, p.id, p.order_id, p.status, p.amount, CAST(p.paid_at AS BINARY), CAST(p.reference AS BINARY), CAST(p.created_at AS BINARY), CAST(p.modified_at AS BINARY), i.id, i.order_id, i.product_detail_id, i.unit_price, i.quantity, i.discount_share, i.refunded, i.restocked, CAST(i.created_at AS BINARY), CAST(i.modified_at AS BINARY), CAST(i.name AS BINARY), i.customer_limit_id, i.charge, i.own_discount, i.shipped, i.returned, i.checkout_tax, i.edit_number, i.unsold FROM ordering_order AS t JOIN ordering_payment AS p ON p.order_id = t.id JOIN ordering_order_item AS i ON i.order_id = t.id WHERE t.id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, CAST(t.reference AS BINARY), t.received, t.is_refused, CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY) FROM ordering_outside_payment AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, CAST(t.reason AS BINARY), CAST(t.cause AS BINARY), CAST(t.reference AS BINARY), t.amount, CAST(t.done_at AS BINARY), CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.idempotency_key AS BINARY), CAST(t.movement AS BINARY), CAST(t.failed_at AS BINARY), CAST(t.claimed_until AS BINARY), CAST(t.kind AS BINARY), t.matched_amount, t.attempts, CAST(t.attempted_at AS BINARY), CAST(t.retry_at AS BINARY), CAST(t.last_error AS BINARY) FROM ordering_repayment AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.shipment_id, t.order_id, t.order_item_id, t.product_detail_id, t.quantity, CAST(t.reference AS BINARY), CAST(t.created_at AS BINARY), CAST(t.voided_at AS BINARY) FROM ordering_shipment_item AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, t.amount, CAST(t.created_at AS BINARY), t.balance_amount, t.deducted_amount, t.released_amount, t.returned_amount, t.units FROM ordering_refund AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, t.kind, t.amount, CAST(t.reference AS BINARY), CAST(t.created_at AS BINARY) FROM ordering_order_change AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.order_id, t.version, t.kind, CAST(t.reason AS BINARY), CAST(t.created_at AS BINARY) FROM ordering_order_reason AS t WHERE t.order_id = 52;
SELECT /*+ MAX_EXECUTION_TIME(30000) SET_VAR(lock_wait_timeout = 1) */ t.id, t.replaced_order_id, t.order_id, t.replacements, CAST(t.created_at AS BINARY) FROM ordering_order_replacement AS t WHERE t.order_id = 52;
ROLLBACK;

SELECT ... AS token, @@transaction_isolation;

SELECT t.id, t.balance_id, t.issued_coupon_id, t.amount, t.transaction_type, CAST(t.created_at AS BINARY), t.order_id, CAST(t.reason AS BINARY) FROM ordering_balance_history AS t WHERE t.balance_id = ? AND t.order_id = ? AND t.created_at >= ? AND t.created_at <= ? ORDER BY t.created_at, t.id LIMIT ?;

SELECT ... AS token, @@transaction_isolation;

SELECT t.id, t.user_id, t.issued_coupon_id, CAST(t.order_date AS BINARY), t.status, t.total_amount, t.discount_amount, t.payment_amount, CAST(t.external_id AS BINARY), CAST(t.expires_at AS BINARY), t.version, CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.shipped_at AS BINARY), t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, CAST(t.accepted_at AS BINARY), t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments, CAST(t.holds AS BINARY), t.term_days, t.edit_count, t.edit_amount, t.earlier_refunds, t.earlier_balance_refunds, t.stacked_coupons FROM ordering_order AS t WHERE t.id = ? ORDER BY t.id LIMIT ?;

