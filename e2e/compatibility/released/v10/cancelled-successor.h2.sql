-- schema version 17
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(10001, 'Ada', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(10001, 10001, 100000000, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_coupon (id, discount_price, quantity, opening_quantity, validity_micros, created_at, modified_at, percent, minimum_order) VALUES
(30001, 300, 1, 1, 31536000000000, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123459+00', 0, 0);
INSERT INTO ordering_issued_coupon (id, user_id, coupon_id, status, expired_at, created_at) VALUES
(30005, 10001, 30001, 'USED', '2027-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123457+00');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at) VALUES
(10002, 10001, 100000000, 'TOP_UP', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(10004, 'Acme', 'Mug', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name) VALUES
(10006, 10004, 'red', 1000, 100000, true, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123459+00', 'Acme Mug, red');
INSERT INTO ordering_order (id, user_id, issued_coupon_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, is_shared, coupon_id, is_expired, own_discount) VALUES
(10009, 10001, null, '2026-03-01 09:00:00.123456+00', 'CANCELLED', 1000, 0, 1000, '2026-03-01 09:30:00.123456+00', 2, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123457+00', false, 0, false, 0),
(30006, 10001, 30005, '2026-03-01 09:00:00.123457+00', 'CANCELLED', 2000, 300, 1700, '2026-03-01 09:30:00.123456+00', 2, '2026-03-01 09:00:00.123457+00', '2026-03-01 09:00:00.123458+00', false, 30001, false, 0),
(30015, 10001, 30005, '2026-03-01 09:00:00.123458+00', 'CANCELLED', 2000, 300, 1700, '2026-03-01 09:30:00.123456+00', 2, '2026-03-01 09:00:00.123458+00', '2026-03-01 09:00:00.123459+00', false, 30001, false, 0);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES
(10010, 10009, 10006, 1000, 1, 0, 0, 0, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', 'Acme Mug, red'),
(30007, 30006, 10006, 1000, 2, 300, 0, 0, '2026-03-01 09:00:00.123457+00', '2026-03-01 09:00:00.123457+00', 'Acme Mug, red'),
(30016, 30015, 10006, 1000, 2, 300, 0, 0, '2026-03-01 09:00:00.123458+00', '2026-03-01 09:00:00.123458+00', 'Acme Mug, red');
INSERT INTO ordering_payment (id, order_id, status, amount, created_at, modified_at) VALUES
(10011, 10009, 'CANCELLED', 1000, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123457+00'),
(30008, 30006, 'CANCELLED', 1700, '2026-03-01 09:00:00.123457+00', '2026-03-01 09:00:00.123458+00'),
(30017, 30015, 'CANCELLED', 1700, '2026-03-01 09:00:00.123458+00', '2026-03-01 09:00:00.123459+00');
INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at, subtype) VALUES
(10003, 4, 'USER_REGISTERED', 10001, 10001, 100000000, 0, '2026-03-01 09:00:00.123456+00', null),
(10005, 7, 'PRODUCT_ADDED', 10004, 0, 0, 0, '2026-03-01 09:00:00.123456+00', null),
(10008, 9, 'OPTION_ADDED', 10006, 0, 100000, 0, '2026-03-01 09:00:00.123456+00', null),
(10012, 12, 'ORDER_PLACED', 10009, 10001, 1000, 1, '2026-03-01 09:00:00.123456+00', null),
(30002, 10, 'COUPON_CREATED', 30001, 0, 1, 0, '2026-03-01 09:00:00.123456+00', null),
(30004, 12, 'ORDER_CANCELLED', 10009, 10001, 1000, 2, '2026-03-01 09:00:00.123457+00', 'REPLACED'),
(30010, 1, 'COUPON_ISSUED', 30005, 10001, 0, 0, '2026-03-01 09:00:00.123457+00', null),
(30011, 2, 'ORDER_PLACED', 30006, 10001, 1700, 1, '2026-03-01 09:00:00.123457+00', null),
(30014, 2, 'ORDER_CANCELLED', 30006, 10001, 1700, 2, '2026-03-01 09:00:00.123458+00', 'REPLACED'),
(30018, 11, 'ORDER_PLACED', 30015, 10001, 1700, 1, '2026-03-01 09:00:00.123458+00', null),
(50002, 11, 'ORDER_CANCELLED', 30015, 10001, 1700, 2, '2026-03-01 09:00:00.123459+00', null);
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id) VALUES
(10007, 10006, 100000, '2026-03-01 09:00:00.123456+00', null),
(30003, 10006, 1, '2026-03-01 09:00:00.123457+00', 10009),
(30013, 10006, 2, '2026-03-01 09:00:00.123458+00', 30006),
(50001, 10006, 2, '2026-03-01 09:00:00.123459+00', 30015);
INSERT INTO ordering_setting (id, name, created_at) VALUES
(1, 'refund tracking', '2026-03-01 09:00:00.123456+00'),
(1000, 'events on', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_coupon_claim (id, issued_coupon_id, coupon_id, released_at, created_at) VALUES
(30009, 30005, 30001, '2026-03-01 09:00:00.123459+00', '2026-03-01 09:00:00.123457+00');
INSERT INTO ordering_order_replacement (id, replaced_order_id, order_id, replacements, created_at) VALUES
(30012, 10009, 30006, 1, '2026-03-01 09:00:00.123457+00'),
(30019, 30006, 30015, 2, '2026-03-01 09:00:00.123458+00');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(0, 'add-product', 'mug', 'z2/lnZyi26nMJKlL5aqXAV5C9aUQ7fcGtXx0jgHO3Xs', 10004, '2026-03-01 09:00:00.123456+00'),
(0, 'register', 'ada', 'vcBOrof7jwgzC0LW/EDZdXqvaveR+sEWq+FpNzsmKg4', 10001, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(1, 3373418117577168813, '2027-01-09 19:26:14.781984+00', 10),
(2, 2501604500402003247, '2027-01-09 19:26:14.786607+00', 10),
(3, 3231487612992447567, '2027-01-09 19:26:14.789228+00', 10),
(4, 1523441277157393644, '2027-01-09 19:26:14.791628+00', 10),
(5, 0, '2027-01-09 19:26:14.78153+00', 10),
(6, 0, '2027-01-09 19:26:14.781536+00', 10),
(7, 0, '2027-01-09 19:26:14.781543+00', 10),
(8, 0, '2027-01-09 19:26:14.781549+00', 10),
(20001, 3292148345641701034, '2027-01-09 19:26:19.766317+00', 17),
(20002, 377168618379769353, '2027-01-09 19:26:19.771487+00', 17),
(20003, 4437109798062264983, '2027-01-09 19:26:19.786087+00', 17),
(20004, 2380690978836194293, '2027-01-09 19:26:19.79882+00', 17),
(20005, 0, '2027-01-09 19:26:19.765951+00', 17),
(20006, 0, '2027-01-09 19:26:19.765955+00', 17),
(20007, 0, '2027-01-09 19:26:19.765959+00', 17),
(20008, 0, '2027-01-09 19:26:19.765963+00', 17),
(60001, 2226451240396400282, '2027-01-09 19:26:19.87258+00', 10),
(60002, 0, '2027-01-09 19:26:19.871535+00', 10),
(60003, 0, '2027-01-09 19:26:19.871544+00', 10),
(60004, 0, '2027-01-09 19:26:19.871552+00', 10),
(60005, 0, '2027-01-09 19:26:19.871558+00', 10),
(60006, 0, '2027-01-09 19:26:19.871566+00', 10),
(60007, 0, '2027-01-09 19:26:19.871573+00', 10),
(60008, 0, '2027-01-09 19:26:19.87158+00', 10);
INSERT INTO ordering_id_block (id) VALUES
(1),
(2),
(3),
(4),
(5),
(6),
(7);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 8;
