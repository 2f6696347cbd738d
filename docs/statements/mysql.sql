-- A coupon

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 30000;
ROLLBACK;
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;
START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY;
SELECT ... AS token;
SELECT t.id, CAST(t.name AS BINARY), CAST(t.email AS BINARY), CAST(t.external_id AS BINARY), CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY) FROM JSON_TABLE('[[26]]', '$[*]' COLUMNS (id BIGINT PATH '$[0]')) AS d STRAIGHT_JOIN ordering_user AS t FORCE INDEX (PRIMARY) ON t.id = d.id;
SELECT t.id, t.discount_price, t.quantity, t.opening_quantity, t.validity_micros, CAST(t.issue_from AS BINARY), CAST(t.issue_until AS BINARY), CAST(t.external_id AS BINARY), CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.name AS BINARY), t.percent, t.highest_discount, t.minimum_order, CAST(t.usable_until AS BINARY), CAST(t.earlier_end AS BINARY) FROM JSON_TABLE('[[9]]', '$[*]' COLUMNS (id BIGINT PATH '$[0]')) AS d STRAIGHT_JOIN ordering_coupon AS t FORCE INDEX (PRIMARY) ON t.id = d.id;
SELECT t.id, t.user_id, t.coupon_id, t.status, CAST(t.used_at AS BINARY), CAST(t.expired_at AS BINARY), CAST(t.created_at AS BINARY) FROM JSON_TABLE('[[26,9]]', '$[*]' COLUMNS (user_id BIGINT PATH '$[0]', coupon_id BIGINT PATH '$[1]')) AS d STRAIGHT_JOIN ordering_issued_coupon AS t ON t.user_id = d.user_id AND t.coupon_id = d.coupon_id;
SELECT t.scope, CAST(t.command AS BINARY), CAST(t.idempotency_key AS BINARY), CAST(t.content AS BINARY), t.result_id, CAST(t.created_at AS BINARY) FROM JSON_TABLE('[[26,"6973737565","636f75706f6e"]]', '$[*]' COLUMNS (scope BIGINT PATH '$[0]', command VARCHAR(6400) CHARACTER SET ascii PATH '$[1]', idempotency_key VARCHAR(6400) CHARACTER SET ascii PATH '$[2]')) AS d STRAIGHT_JOIN ordering_command_key AS t ON t.scope = d.scope AND t.command = CONVERT(UNHEX(d.command) USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.idempotency_key = CONVERT(UNHEX(d.idempotency_key) USING utf8mb4) COLLATE utf8mb4_0900_bin;
ROLLBACK;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 0;
ROLLBACK;
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
START TRANSACTION READ WRITE;
SELECT ... AS token;
UPDATE ordering_commit_marker AS t FORCE INDEX (PRIMARY) SET transaction_number = 1, used_at = TIMESTAMP'...' WHERE t.id = 10008 AND t.transaction_number = 1 - 1;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
UPDATE ordering_coupon AS t FORCE INDEX (PRIMARY) SET quantity = t.quantity + -1, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id = 9 AND TRUE AND t.quantity + -1 >= 0 AND t.opening_quantity <=> 10 AND t.validity_micros <=> 31536000000000 AND t.issue_until <=> NULL AND t.name <=> CONVERT(UNHEX(NULL) USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.usable_until <=> NULL AND t.earlier_end <=> NULL;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
INSERT INTO ordering_issued_coupon (id, user_id, coupon_id, status, expired_at, created_at) VALUES (29, 26, 9, 'ISSUED', TIMESTAMP'...', TIMESTAMP'...');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (26, _utf8mb4 X'6973737565', _utf8mb4 X'636f75706f6e', _utf8mb4 X'557150597a736b39537758437849567a2f3235764d6134764d4a33625452546a4b376c6439613069394573', 29, TIMESTAMP'...');
COMMIT;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

-- A checkout of two items with a coupon

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 0;
ROLLBACK;
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
START TRANSACTION READ WRITE;
SELECT ... AS token;
UPDATE ordering_commit_marker AS t FORCE INDEX (PRIMARY) SET transaction_number = 2, used_at = TIMESTAMP'...' WHERE t.id = 10001 AND t.transaction_number = 2 - 1;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
UPDATE ordering_balance AS t FORCE INDEX (PRIMARY) SET balance = t.balance + -65, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id = 26 AND TRUE AND t.balance + -65 >= 0;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
UPDATE ordering_issued_coupon AS t FORCE INDEX (PRIMARY) SET status = 'USED', used_at = TIMESTAMP'...', expired_at = TIMESTAMP'...' WHERE t.id = 29 AND TRUE AND t.status <=> 'ISSUED' AND t.used_at <=> NULL AND t.expired_at <=> TIMESTAMP'...';
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
INSERT INTO ordering_balance_history (id, balance_id, issued_coupon_id, amount, transaction_type, created_at, order_id) VALUES (35, 26, 29, -65, 'USE', TIMESTAMP'...', 31);
INSERT INTO ordering_order (id, user_id, issued_coupon_id, order_date, status, total_amount, discount_amount, payment_amount, version, created_at, modified_at, is_shared, coupon_id, is_expired) VALUES (31, 26, 29, TIMESTAMP'...', 'PAID', 70, 5, 65, 1, TIMESTAMP'...', TIMESTAMP'...', 0, 9, 0);
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, created_at, modified_at) VALUES (34, 31, 'PAID', 65, TIMESTAMP'...', TIMESTAMP'...', TIMESTAMP'...');
UPDATE JSON_TABLE('[[3,"726564",40,-1,1,"...","41636d65204d75672c20726564",[],[],[],[],[]],[6,"626c7565",30,-1,1,"...","41636d65204d75672c20626c7565",[],[],[],[],[]]]', '$[*]' COLUMNS (id BIGINT PATH '$[0]', seen_option_value VARCHAR(6400) CHARACTER SET ascii PATH '$[1]', seen_price BIGINT PATH '$[2]', more_stock BIGINT PATH '$[3]', seen_on_sale BOOLEAN PATH '$[4]', next_modified_at DATETIME(6) PATH '$[5]', seen_item_name VARCHAR(6400) CHARACTER SET ascii PATH '$[6]', seen_per_customer BIGINT PATH '$[7]', seen_limit_option_id BIGINT PATH '$[8]', seen_counted_at DATETIME(6) PATH '$[9]', seen_shortage BIGINT PATH '$[10]', seen_count_version BIGINT PATH '$[11]')) AS d STRAIGHT_JOIN ordering_product_details AS t FORCE INDEX (PRIMARY) SET stock = t.stock + d.more_stock, modified_at = GREATEST(t.modified_at, d.next_modified_at) WHERE t.id = d.id AND TRUE AND t.option_value <=> CONVERT(UNHEX(d.seen_option_value) USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.price <=> d.seen_price AND t.stock + d.more_stock >= 0 AND t.on_sale <=> d.seen_on_sale AND t.item_name <=> CONVERT(UNHEX(d.seen_item_name) USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.per_customer <=> d.seen_per_customer AND t.limit_option_id <=> d.seen_limit_option_id AND t.counted_at <=> d.seen_counted_at AND t.shortage <=> d.seen_shortage AND t.count_version <=> d.seen_count_version;
SELECT IF(ROW_COUNT() = 2, 1, (SELECT 1 UNION SELECT 2));
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES (32, 31, 3, 40, 1, 3, 0, 0, TIMESTAMP'...', TIMESTAMP'...', _utf8mb4 X'41636d65204d75672c20726564'), (33, 31, 6, 30, 1, 2, 0, 0, TIMESTAMP'...', TIMESTAMP'...', _utf8mb4 X'41636d65204d75672c20626c7565');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (26, _utf8mb4 X'6f72646572', _utf8mb4 X'6f72646572', _utf8mb4 X'4a4d416b72374d63454c746e764c375737432b626348523449794c4b435647476f7251644266317833736b', 31, TIMESTAMP'...');
COMMIT;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

-- A refund of one item

SELECT ... AS token;

SELECT o.id, o.user_id, o.issued_coupon_id, CAST(o.order_date AS BINARY), o.status, o.total_amount, o.discount_amount, o.payment_amount, CAST(o.external_id AS BINARY), CAST(o.expires_at AS BINARY), o.version, CAST(o.created_at AS BINARY), CAST(o.modified_at AS BINARY), CAST(o.shipped_at AS BINARY), o.fee_amount, o.balance_amount, o.other_refunds, o.outside_amount, o.is_shared, CAST(o.accepted_at AS BINARY), o.kept_amount, o.chosen_balance_amount, o.deducted_amount, o.settled_amount, o.coupon_id, o.is_expired, o.own_discount, o.open_payments, p.id, p.order_id, p.status, p.amount, CAST(p.paid_at AS BINARY), CAST(p.reference AS BINARY), CAST(p.created_at AS BINARY), CAST(p.modified_at AS BINARY), i.id, i.order_id, i.product_detail_id, i.unit_price, i.quantity, i.discount_share, i.refunded, i.restocked, CAST(i.created_at AS BINARY), CAST(i.modified_at AS BINARY), CAST(i.name AS BINARY), i.customer_limit_id, i.charge, i.own_discount, i.shipped, i.returned FROM (SELECT t.id, t.user_id, t.issued_coupon_id, t.order_date, t.status, t.total_amount, t.discount_amount, t.payment_amount, t.external_id, t.expires_at, t.version, t.created_at, t.modified_at, t.shipped_at, t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, t.accepted_at, t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments FROM ordering_order AS t WHERE t.id = ? ORDER BY t.id LIMIT ?) AS o JOIN ordering_payment AS p ON p.order_id = o.id JOIN ordering_order_item AS i ON i.order_id = o.id ORDER BY o.id, i.id;

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 30000;
ROLLBACK;
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;
START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY;
SELECT ... AS token;
SELECT t.id, t.user_id, t.balance, CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY) FROM JSON_TABLE('[[26]]', '$[*]' COLUMNS (id BIGINT PATH '$[0]')) AS d STRAIGHT_JOIN ordering_balance AS t FORCE INDEX (PRIMARY) ON t.id = d.id;
SELECT t.id, t.product_id, CAST(t.option_value AS BINARY), t.price, t.stock, t.on_sale, CAST(t.external_id AS BINARY), CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.item_name AS BINARY), t.per_customer, t.limit_option_id, CAST(t.counted_at AS BINARY), t.shortage, t.count_version FROM JSON_TABLE('[[3]]', '$[*]' COLUMNS (id BIGINT PATH '$[0]')) AS d STRAIGHT_JOIN ordering_product_details AS t FORCE INDEX (PRIMARY) ON t.id = d.id;
SELECT t.id, t.user_id, t.issued_coupon_id, CAST(t.order_date AS BINARY), t.status, t.total_amount, t.discount_amount, t.payment_amount, CAST(t.external_id AS BINARY), CAST(t.expires_at AS BINARY), t.version, CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.shipped_at AS BINARY), t.fee_amount, t.balance_amount, t.other_refunds, t.outside_amount, t.is_shared, CAST(t.accepted_at AS BINARY), t.kept_amount, t.chosen_balance_amount, t.deducted_amount, t.settled_amount, t.coupon_id, t.is_expired, t.own_discount, t.open_payments FROM JSON_TABLE('[[31]]', '$[*]' COLUMNS (id BIGINT PATH '$[0]')) AS d STRAIGHT_JOIN ordering_order AS t FORCE INDEX (PRIMARY) ON t.id = d.id;
SELECT t.id, t.order_id, t.product_detail_id, t.unit_price, t.quantity, t.discount_share, t.refunded, t.restocked, CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY), CAST(t.name AS BINARY), t.customer_limit_id, t.charge, t.own_discount, t.shipped, t.returned FROM JSON_TABLE('[[32],[33]]', '$[*]' COLUMNS (id BIGINT PATH '$[0]')) AS d STRAIGHT_JOIN ordering_order_item AS t FORCE INDEX (PRIMARY) ON t.id = d.id;
SELECT t.id, t.order_id, t.status, t.amount, CAST(t.paid_at AS BINARY), CAST(t.reference AS BINARY), CAST(t.created_at AS BINARY), CAST(t.modified_at AS BINARY) FROM JSON_TABLE('[[34]]', '$[*]' COLUMNS (id BIGINT PATH '$[0]')) AS d STRAIGHT_JOIN ordering_payment AS t FORCE INDEX (PRIMARY) ON t.id = d.id;
SELECT t.scope, CAST(t.command AS BINARY), CAST(t.idempotency_key AS BINARY), CAST(t.content AS BINARY), t.result_id, CAST(t.created_at AS BINARY) FROM JSON_TABLE('[[0,"726566756e64","726566756e64206f662042656e"]]', '$[*]' COLUMNS (scope BIGINT PATH '$[0]', command VARCHAR(6400) CHARACTER SET ascii PATH '$[1]', idempotency_key VARCHAR(6400) CHARACTER SET ascii PATH '$[2]')) AS d STRAIGHT_JOIN ordering_command_key AS t ON t.scope = d.scope AND t.command = CONVERT(UNHEX(d.command) USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.idempotency_key = CONVERT(UNHEX(d.idempotency_key) USING utf8mb4) COLLATE utf8mb4_0900_bin;
ROLLBACK;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout, @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1, max_execution_time = 0;
ROLLBACK;
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
START TRANSACTION READ WRITE;
SELECT ... AS token;
UPDATE ordering_commit_marker AS t FORCE INDEX (PRIMARY) SET transaction_number = 2, used_at = TIMESTAMP'...' WHERE t.id = 10002 AND t.transaction_number = 2 - 1;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
UPDATE ordering_balance AS t FORCE INDEX (PRIMARY) SET balance = t.balance + 37, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id = 26 AND TRUE AND t.balance + 37 >= 0;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at, order_id) VALUES (40, 26, 37, 'REFUND', TIMESTAMP'...', 31);
UPDATE ordering_product_details AS t FORCE INDEX (PRIMARY) SET stock = t.stock + 1, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id = 3 AND TRUE AND t.option_value <=> CONVERT(UNHEX('726564') USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.price <=> 40 AND t.stock + 1 >= 0 AND t.on_sale <=> 1 AND t.item_name <=> CONVERT(UNHEX('41636d65204d75672c20726564') USING utf8mb4) COLLATE utf8mb4_0900_bin AND t.per_customer <=> NULL AND t.limit_option_id <=> NULL AND t.counted_at <=> NULL AND t.shortage <=> NULL AND t.count_version <=> NULL;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
UPDATE ordering_order AS t FORCE INDEX (PRIMARY) SET issued_coupon_id = 29, status = 'PAID', discount_amount = 5, payment_amount = 65, expires_at = NULL, version = 2, modified_at = GREATEST(t.modified_at, TIMESTAMP'...'), shipped_at = NULL, other_refunds = NULL, outside_amount = NULL, accepted_at = NULL, kept_amount = NULL, chosen_balance_amount = NULL, deducted_amount = NULL, settled_amount = NULL, coupon_id = 9, is_expired = 0, own_discount = NULL, open_payments = NULL WHERE t.id = 31 AND TRUE AND t.issued_coupon_id <=> 29 AND t.status <=> 'PAID' AND t.discount_amount <=> 5 AND t.payment_amount <=> 65 AND t.expires_at <=> NULL AND t.version <=> 1 AND t.shipped_at <=> NULL AND t.other_refunds <=> NULL AND t.outside_amount <=> NULL AND t.accepted_at <=> NULL AND t.kept_amount <=> NULL AND t.chosen_balance_amount <=> NULL AND t.deducted_amount <=> NULL AND t.settled_amount <=> NULL AND t.coupon_id <=> 9 AND t.is_expired <=> 0 AND t.own_discount <=> NULL AND t.open_payments <=> NULL;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
UPDATE ordering_order_item AS t FORCE INDEX (PRIMARY) SET discount_share = 3, refunded = 1, restocked = 1, modified_at = GREATEST(t.modified_at, TIMESTAMP'...'), shipped = NULL, returned = NULL WHERE t.id = 32 AND TRUE AND t.discount_share <=> 3 AND t.refunded <=> 0 AND t.restocked <=> 0 AND t.shipped <=> NULL AND t.returned <=> NULL;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
UPDATE ordering_payment AS t FORCE INDEX (PRIMARY) SET status = 'PARTLY_REFUNDED', amount = 65, paid_at = TIMESTAMP'...', reference = CONVERT(UNHEX(NULL) USING utf8mb4) COLLATE utf8mb4_0900_bin, modified_at = GREATEST(t.modified_at, TIMESTAMP'...') WHERE t.id = 34 AND TRUE AND t.status <=> 'PAID' AND t.amount <=> 65 AND t.paid_at <=> TIMESTAMP'...' AND t.reference <=> CONVERT(UNHEX(NULL) USING utf8mb4) COLLATE utf8mb4_0900_bin;
SELECT IF(ROW_COUNT() = 1, 1, (SELECT 1 UNION SELECT 2));
INSERT INTO ordering_refund (id, order_id, amount, created_at, units) VALUES (38, 31, 37, TIMESTAMP'...', 1);
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id) VALUES (37, 3, 1, TIMESTAMP'...', 31);
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES (0, _utf8mb4 X'726566756e64', _utf8mb4 X'726566756e64206f662042656e', _utf8mb4 X'7864554863382f577a346d53366c6c4e486d7336466633594f4f6c7a7763376243327a555a713854725330', 38, TIMESTAMP'...');
COMMIT;
SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table, max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL, @ordering_read = NULL;

