-- schema version 5
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(1, 'Ada', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(1, 1, 100000000, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at) VALUES
(2, 1, 100000000, 'TOP_UP', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(4, 'Acme', 'Mug', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name) VALUES
(6, 4, 'red', 1000, 99999, true, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', 'Acme Mug, red');
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, other_refunds, is_shared) VALUES
(9, 1, '2026-03-01 09:00:00.123456+00', 'PAID', 1000, 0, 1000, '2026-03-01 09:30:00.123456+00', 4, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', 200, false);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES
(10, 9, 6, 1000, 1, 0, 0, 0, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', 'Acme Mug, red');
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, reference, created_at, modified_at) VALUES
(11, 9, 'PARTLY_REFUNDED', 1000, '2026-03-01 09:00:00.123456+00', 'card-9', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_refund (id, order_id, amount, created_at) VALUES
(15, 9, 200, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at) VALUES
(3, 1, 'USER_REGISTERED', 1, 1, 100000000, 0, '2026-03-01 09:00:00.123456+00'),
(5, 4, 'PRODUCT_ADDED', 4, 0, 0, 0, '2026-03-01 09:00:00.123456+00'),
(8, 6, 'OPTION_ADDED', 6, 0, 100000, 0, '2026-03-01 09:00:00.123456+00'),
(12, 9, 'ORDER_PLACED', 9, 1, 1000, 1, '2026-03-01 09:00:00.123456+00'),
(14, 9, 'ORDER_PAID', 9, 1, 1000, 2, '2026-03-01 09:00:00.123456+00'),
(17, 9, 'ORDER_REFUNDED', 9, 1, 200, 3, '2026-03-01 09:00:00.123456+00'),
(18, 9, 'ORDER_MONEY_CHANGED', 9, 1, 0, 4, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at) VALUES
(7, 6, 100000, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_repayment (id, order_id, reason, cause, reference, amount, done_at, created_at, modified_at, idempotency_key, movement) VALUES
(16, 9, 'REFUND', '16', 'card-9', 200, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', '77f2401b-40d3-4351-0000-000000000010', 're-1');
INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at) VALUES
(13, 9, 'card-9', 1000, false, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(0, 'add-product', 'mug', 'z2/lnZyi26nMJKlL5aqXAV5C9aUQ7fcGtXx0jgHO3Xs', 4, '2026-03-01 09:00:00.123456+00'),
(0, 'refund money', 'fcaa64ef-b441-40cb-accf-c31cc9972c9b', 'xXqLrfnGuZhDpshE9WHwBNK4glMdSqcqaTuG4PCA62E', 15, '2026-03-01 09:00:00.123456+00'),
(0, 'register', 'ada', 'vcBOrof7jwgzC0LW/EDZdXqvaveR+sEWq+FpNzsmKg4', 1, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(10001, 1, '2027-01-09 19:24:16.133893+00', 5),
(10002, 1, '2027-01-09 19:24:16.20218+00', 5),
(10003, 1, '2027-01-09 19:24:16.251843+00', 5),
(10004, 1, '2027-01-09 19:24:16.341907+00', 5),
(10005, 1, '2027-01-09 19:24:16.387549+00', 5),
(10006, 1, '2027-01-09 19:24:16.425745+00', 5),
(10007, 1, '2027-01-09 19:24:16.504105+00', 5),
(10008, 0, '2027-01-09 19:24:16.131443+00', 5);
INSERT INTO ordering_id_block (id) VALUES
(1),
(2);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 3;
