-- schema version 17
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(10001, 'Ada', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(10001, 10001, 100000000, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at) VALUES
(10002, 10001, 100000000, 'TOP_UP', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(10004, 'Acme', 'Mug', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name, count_version) VALUES
(10006, 10004, 'red', 1000, 99999, true, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', 'Acme Mug, red', 1);
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, shipped_at, is_shared, accepted_at, coupon_id, is_expired, own_discount) VALUES
(10009, 10001, '2026-03-01 09:00:00.123456+00', 'PLACED', 1000, 0, 1000, '2026-03-01 09:30:00.123456+00', 6, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', false, '2026-03-01 09:00:00.123456+00', 0, false, 0);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name, shipped, returned) VALUES
(10010, 10009, 10006, 1000, 1, 0, 0, 0, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', 'Acme Mug, red', 1, 0);
INSERT INTO ordering_payment (id, order_id, status, amount, created_at, modified_at) VALUES
(10011, 10009, 'PENDING', 1000, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at) VALUES
(10003, 4, 'USER_REGISTERED', 10001, 10001, 100000000, 0, '2026-03-01 09:00:00.123456+00'),
(10005, 7, 'PRODUCT_ADDED', 10004, 0, 0, 0, '2026-03-01 09:00:00.123456+00'),
(10008, 9, 'OPTION_ADDED', 10006, 0, 100000, 0, '2026-03-01 09:00:00.123456+00'),
(10012, 12, 'ORDER_PLACED', 10009, 10001, 1000, 1, '2026-03-01 09:00:00.123456+00'),
(10013, 12, 'ORDER_ACCEPTED', 10009, 10001, 1000, 2, '2026-03-01 09:00:00.123456+00'),
(10015, 12, 'ORDER_SHIPPED', 10009, 10001, 1000, 3, '2026-03-01 09:00:00.123456+00'),
(30002, 12, 'ORDER_SHIPMENT_VOIDED', 10009, 10001, 10009, 5, '2026-03-01 09:00:00.123456+00'),
(30004, 12, 'ORDER_SHIPPED', 10009, 10001, 1000, 6, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at) VALUES
(10007, 10006, 100000, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_setting (id, name, created_at) VALUES
(1, 'refund tracking', '2026-03-01 09:00:00.123456+00'),
(1000, 'events on', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_shipment_item (id, shipment_id, order_id, order_item_id, product_detail_id, quantity, created_at, voided_at) VALUES
(30001, 10009, 10009, 10010, 10006, 1, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00'),
(30003, 30003, 10009, 10010, 10006, 1, '2026-03-01 09:00:00.123456+00', null);
INSERT INTO ordering_order_change (id, order_id, kind, amount, created_at) VALUES
(10014, 10009, 'ACCEPTED', 0, '2026-03-01 09:00:00.123456+00'),
(10016, 10009, 'SHIPPED', 0, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_write_off (id, order_id, amount, reversals, created_at) VALUES
(10017, 10009, 1000, 0, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(0, 'add-product', 'mug', 'z2/lnZyi26nMJKlL5aqXAV5C9aUQ7fcGtXx0jgHO3Xs', 10004, '2026-03-01 09:00:00.123456+00'),
(0, 'register', 'ada', 'vcBOrof7jwgzC0LW/EDZdXqvaveR+sEWq+FpNzsmKg4', 10001, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(1, 2244652378984452662, '2027-01-09 19:26:14.36342+00', 17),
(2, 147199981351639798, '2027-01-09 19:26:14.367487+00', 17),
(3, 3972269658990690013, '2027-01-09 19:26:14.369072+00', 17),
(4, 866879880258967212, '2027-01-09 19:26:14.37124+00', 17),
(5, 1562561708853203475, '2027-01-09 19:26:14.378241+00', 17),
(6, 3845165447266016331, '2027-01-09 19:26:14.383078+00', 17),
(7, 3888138923614574048, '2027-01-09 19:26:14.389294+00', 17),
(8, 0, '2027-01-09 19:26:14.363108+00', 17),
(20001, 1, '2027-01-09 19:26:14.423954+00', 8),
(20002, 1, '2027-01-09 19:26:14.441556+00', 8),
(20003, 1, '2027-01-09 19:26:14.447519+00', 8),
(20004, 0, '2027-01-09 19:26:14.423671+00', 8),
(20005, 0, '2027-01-09 19:26:14.423676+00', 8),
(20006, 0, '2027-01-09 19:26:14.423681+00', 8),
(20007, 0, '2027-01-09 19:26:14.423686+00', 8),
(20008, 0, '2027-01-09 19:26:14.423692+00', 8);
INSERT INTO ordering_id_block (id) VALUES
(1),
(2),
(3),
(4);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 5;
