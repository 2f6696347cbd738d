-- schema version 4
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(1, 'Ada', '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(1, 1, 100000000, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at) VALUES
(2, 1, 100000000, 'TOP_UP', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(4, 'Acme', 'Mug', '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name, on_limited_sale, on_shared_sale) VALUES
(6, 4, 'red', 1000, 99998, true, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456', 'Acme Mug, red', false, false);
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, other_refunds, money_version) VALUES
(9, 1, '2026-03-01 09:00:00.123456', 'PAID', 1000, 0, 1000, '2026-03-01 09:30:00.123456', 4, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456', 500, 4),
(13, 1, '2026-03-01 09:00:00.123456', 'PAID', 1000, 0, 1000, '2026-03-01 09:30:00.123456', 4, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456', 500, 4);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES
(10, 9, 6, 1000, 1, 0, 0, 0, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456', 'Acme Mug, red'),
(14, 13, 6, 1000, 1, 0, 0, 0, '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456', 'Acme Mug, red');
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, reference, created_at, modified_at) VALUES
(11, 9, 'PARTLY_REFUNDED', 1000, '2026-03-01 09:00:00.123456', 'card-9', '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456'),
(15, 13, 'PARTLY_REFUNDED', 1000, '2026-03-01 09:00:00.123456', 'card-13', '2026-03-01 09:00:00.123456', '2026-03-01 09:00:00.123456');
INSERT INTO ordering_refund (id, order_id, amount, created_at) VALUES
(18, 9, 300, '2026-03-01 09:00:00.123456'),
(21, 9, 200, '2026-03-01 09:00:00.123456'),
(25, 13, 300, '2026-03-01 09:00:00.123456'),
(28, 13, 200, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at) VALUES
(3, 1, 'USER_REGISTERED', 1, 1, 100000000, 0, '2026-03-01 09:00:00.123456'),
(5, 4, 'PRODUCT_ADDED', 4, 0, 0, 0, '2026-03-01 09:00:00.123456'),
(8, 6, 'OPTION_ADDED', 6, 0, 100000, 0, '2026-03-01 09:00:00.123456'),
(12, 9, 'ORDER_PLACED', 9, 1, 1000, 1, '2026-03-01 09:00:00.123456'),
(16, 0, 'ORDER_PLACED', 13, 1, 1000, 1, '2026-03-01 09:00:00.123456'),
(17, 9, 'ORDER_PAID', 9, 1, 1000, 2, '2026-03-01 09:00:00.123456'),
(20, 9, 'ORDER_REFUNDED', 9, 1, 300, 3, '2026-03-01 09:00:00.123456'),
(23, 9, 'ORDER_REFUNDED', 9, 1, 200, 4, '2026-03-01 09:00:00.123456'),
(24, 0, 'ORDER_PAID', 13, 1, 1000, 2, '2026-03-01 09:00:00.123456'),
(27, 0, 'ORDER_REFUNDED', 13, 1, 300, 3, '2026-03-01 09:00:00.123456'),
(30, 0, 'ORDER_REFUNDED', 13, 1, 200, 4, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at) VALUES
(7, 6, 100000, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(0, 'add-product', 'mug', 'z2/lnZyi26nMJKlL5aqXAV5C9aUQ7fcGtXx0jgHO3Xs', 4, '2026-03-01 09:00:00.123456'),
(0, 'confirm', 'card-13', 't+uQmx3TrjZQ+F/LzimU6sU4eP60pdmJD9VagWwWHE4', 13, '2026-03-01 09:00:00.123456'),
(0, 'confirm', 'card-9', 'nC7p3lXqpHwUun1/B8/mzNJVOEE8+LVP3ww4p7Z9yU4', 9, '2026-03-01 09:00:00.123456'),
(0, 'refund money', '3c9dea3d-cd2c-4f27-a23f-ddc8c6292256', 'xXqLrfnGuZhDpshE9WHwBNK4glMdSqcqaTuG4PCA62E', 21, '2026-03-01 09:00:00.123456'),
(0, 'refund money', '5fb69714-2342-4f1a-b58f-d1907bb1982e', 'rDk2acCmCff37RF5apQ2TCFUAG0yIImX9zHS5qbE3fU', 18, '2026-03-01 09:00:00.123456'),
(0, 'refund money', '7f993d7e-0dbf-48d0-a367-af5c971e7861', '32k27YmEP0BT/b/vp8Ed88ZxzgNuuLM5siDqgWRVPgw', 28, '2026-03-01 09:00:00.123456'),
(0, 'refund money', 'cc2546b6-e946-4390-af31-bb0a2df1cbc9', 'CW06/f/LH5NSZJf9kb1wiE8gY1mbrqALcxC7aHWMARY', 25, '2026-03-01 09:00:00.123456'),
(0, 'register', 'ada', 'vcBOrof7jwgzC0LW/EDZdXqvaveR+sEWq+FpNzsmKg4', 1, '2026-03-01 09:00:00.123456');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at) VALUES
(10001, 2, '2027-01-09 19:26:26.697507'),
(10002, 2, '2027-01-09 19:26:26.706719'),
(10003, 1, '2027-01-09 19:26:26.643794'),
(10004, 1, '2027-01-09 19:26:26.647158'),
(10005, 1, '2027-01-09 19:26:26.660349'),
(10006, 1, '2027-01-09 19:26:26.669964'),
(10007, 1, '2027-01-09 19:26:26.679843'),
(10008, 1, '2027-01-09 19:26:26.688490');
INSERT INTO ordering_id_block (id) VALUES
(1),
(2);
