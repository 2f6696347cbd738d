-- schema version 4
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(1, 'Ada', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(1, 1, 100000000, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at) VALUES
(2, 1, 100000000, 'TOP_UP', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(4, 'Acme', 'Mug', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name, on_limited_sale, on_shared_sale) VALUES
(6, 4, 'red', 1000, 99998, true, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme Mug, red', false, false);
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, other_refunds, money_version) VALUES
(9, 1, '2026-03-01 04:00:00.123456-05', 'PAID', 1000, 0, 1000, '2026-03-01 04:30:00.123456-05', 4, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 500, 4),
(13, 1, '2026-03-01 04:00:00.123456-05', 'PAID', 1000, 0, 1000, '2026-03-01 04:30:00.123456-05', 4, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 500, 4);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES
(10, 9, 6, 1000, 1, 0, 0, 0, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme Mug, red'),
(14, 13, 6, 1000, 1, 0, 0, 0, '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05', 'Acme Mug, red');
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, reference, created_at, modified_at) VALUES
(11, 9, 'PARTLY_REFUNDED', 1000, '2026-03-01 04:00:00.123456-05', 'card-9', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05'),
(15, 13, 'PARTLY_REFUNDED', 1000, '2026-03-01 04:00:00.123456-05', 'card-13', '2026-03-01 04:00:00.123456-05', '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_refund (id, order_id, amount, created_at) VALUES
(18, 9, 300, '2026-03-01 04:00:00.123456-05'),
(21, 9, 200, '2026-03-01 04:00:00.123456-05'),
(25, 13, 300, '2026-03-01 04:00:00.123456-05'),
(28, 13, 200, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at) VALUES
(3, 1, 'USER_REGISTERED', 1, 1, 100000000, 0, '2026-03-01 04:00:00.123456-05'),
(5, 4, 'PRODUCT_ADDED', 4, 0, 0, 0, '2026-03-01 04:00:00.123456-05'),
(8, 6, 'OPTION_ADDED', 6, 0, 100000, 0, '2026-03-01 04:00:00.123456-05'),
(12, 9, 'ORDER_PLACED', 9, 1, 1000, 1, '2026-03-01 04:00:00.123456-05'),
(16, 0, 'ORDER_PLACED', 13, 1, 1000, 1, '2026-03-01 04:00:00.123456-05'),
(17, 9, 'ORDER_PAID', 9, 1, 1000, 2, '2026-03-01 04:00:00.123456-05'),
(20, 9, 'ORDER_REFUNDED', 9, 1, 300, 3, '2026-03-01 04:00:00.123456-05'),
(23, 9, 'ORDER_REFUNDED', 9, 1, 200, 4, '2026-03-01 04:00:00.123456-05'),
(24, 0, 'ORDER_PAID', 13, 1, 1000, 2, '2026-03-01 04:00:00.123456-05'),
(27, 0, 'ORDER_REFUNDED', 13, 1, 300, 3, '2026-03-01 04:00:00.123456-05'),
(30, 0, 'ORDER_REFUNDED', 13, 1, 200, 4, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at) VALUES
(7, 6, 100000, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(0, 'register', 'ada', 'vcBOrof7jwgzC0LW/EDZdXqvaveR+sEWq+FpNzsmKg4', 1, '2026-03-01 04:00:00.123456-05'),
(0, 'add-product', 'mug', 'z2/lnZyi26nMJKlL5aqXAV5C9aUQ7fcGtXx0jgHO3Xs', 4, '2026-03-01 04:00:00.123456-05'),
(0, 'confirm', 'card-9', 'nC7p3lXqpHwUun1/B8/mzNJVOEE8+LVP3ww4p7Z9yU4', 9, '2026-03-01 04:00:00.123456-05'),
(0, 'refund money', '4a33cd45-4167-4b26-978c-b773e0918e2c', 'rDk2acCmCff37RF5apQ2TCFUAG0yIImX9zHS5qbE3fU', 18, '2026-03-01 04:00:00.123456-05'),
(0, 'refund money', 'c33698c2-95fc-4dbc-b203-47ca3e61e5ca', 'xXqLrfnGuZhDpshE9WHwBNK4glMdSqcqaTuG4PCA62E', 21, '2026-03-01 04:00:00.123456-05'),
(0, 'confirm', 'card-13', 't+uQmx3TrjZQ+F/LzimU6sU4eP60pdmJD9VagWwWHE4', 13, '2026-03-01 04:00:00.123456-05'),
(0, 'refund money', '27f2a1e4-080d-46aa-81da-7e202304e6c5', 'CW06/f/LH5NSZJf9kb1wiE8gY1mbrqALcxC7aHWMARY', 25, '2026-03-01 04:00:00.123456-05'),
(0, 'refund money', 'd0016b89-7b95-4c38-a767-5262cbfe81f6', '32k27YmEP0BT/b/vp8Ed88ZxzgNuuLM5siDqgWRVPgw', 28, '2026-03-01 04:00:00.123456-05');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at) VALUES
(10001, 2, '2027-01-09 14:52:11.141004-05'),
(10002, 2, '2027-01-09 14:52:11.1858-05'),
(10003, 1, '2027-01-09 14:52:10.799203-05'),
(10004, 1, '2027-01-09 14:52:10.819697-05'),
(10005, 1, '2027-01-09 14:52:10.923035-05'),
(10006, 1, '2027-01-09 14:52:10.991529-05'),
(10007, 1, '2027-01-09 14:52:11.044064-05'),
(10008, 1, '2027-01-09 14:52:11.090756-05');
INSERT INTO ordering_id_block (id) VALUES
(1),
(2);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 3;
