-- schema version 17
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(10001, 'Ada', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(10001, 10001, 100000000, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at) VALUES
(10002, 10001, 100000000, 'TOP_UP', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(10004, 'Acme', 'Mug', '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name) VALUES
(10006, 10004, 'red', 1000, 99998, true, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123457+00', 'Acme Mug, red');
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, shipped_at, is_shared, coupon_id, is_expired, own_discount) VALUES
(10009, 10001, '2026-03-01 09:00:00.123456+00', 'CANCELLED', 1000, 0, 1000, '2026-03-01 09:30:00.123456+00', 3, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123457+00', null, false, 0, false, 0),
(30003, 10001, '2026-03-01 09:00:00.123457+00', 'PAID', 2000, 0, 2000, '2026-03-01 09:30:00.123456+00', 3, '2026-03-01 09:00:00.123457+00', '2026-03-01 09:00:00.123459+00', '2026-03-01 09:00:00.123459+00', false, 0, false, 0);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES
(10010, 10009, 10006, 1000, 1, 0, 0, 0, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123456+00', 'Acme Mug, red'),
(30004, 30003, 10006, 1000, 2, 0, 0, 0, '2026-03-01 09:00:00.123457+00', '2026-03-01 09:00:00.123457+00', 'Acme Mug, red');
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, reference, created_at, modified_at) VALUES
(10011, 10009, 'CANCELLED', 1000, null, null, '2026-03-01 09:00:00.123456+00', '2026-03-01 09:00:00.123457+00'),
(30005, 30003, 'PAID', 2000, '2026-03-01 09:00:00.123458+00', 'card-30003', '2026-03-01 09:00:00.123457+00', '2026-03-01 09:00:00.123458+00');
INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at, subtype) VALUES
(10003, 4, 'USER_REGISTERED', 10001, 10001, 100000000, 0, '2026-03-01 09:00:00.123456+00', null),
(10005, 7, 'PRODUCT_ADDED', 10004, 0, 0, 0, '2026-03-01 09:00:00.123456+00', null),
(10008, 9, 'OPTION_ADDED', 10006, 0, 100000, 0, '2026-03-01 09:00:00.123456+00', null),
(10012, 12, 'ORDER_PLACED', 10009, 10001, 1000, 1, '2026-03-01 09:00:00.123456+00', null),
(30002, 12, 'ORDER_CANCELLED', 10009, 10001, 1000, 2, '2026-03-01 09:00:00.123457+00', 'REPLACED'),
(30006, 12, 'ORDER_PLACED', 30003, 10001, 2000, 1, '2026-03-01 09:00:00.123457+00', null),
(40004, 12, 'ORDER_PAID', 30003, 10001, 2000, 2, '2026-03-01 09:00:00.123458+00', null),
(40005, 12, 'ORDER_SHIPPED', 30003, 10001, 2000, 3, '2026-03-01 09:00:00.123459+00', null);
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id) VALUES
(10007, 10006, 100000, '2026-03-01 09:00:00.123456+00', null),
(30001, 10006, 1, '2026-03-01 09:00:00.123457+00', 10009);
INSERT INTO ordering_repayment (id, order_id, reason, cause, reference, amount, created_at, modified_at, idempotency_key) VALUES
(40001, 10009, 'UNUSABLE_PAYMENT', '40001', 'card-10009', 1000, '2026-03-01 09:00:00.123458+00', '2026-03-01 09:00:00.123458+00', 'fe672409-4630-4af5-0000-000000009c41');
INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at) VALUES
(40002, 10009, 'card-10009', 1000, false, '2026-03-01 09:00:00.123458+00', '2026-03-01 09:00:00.123458+00'),
(40003, 30003, 'card-30003', 2000, false, '2026-03-01 09:00:00.123458+00', '2026-03-01 09:00:00.123458+00');
INSERT INTO ordering_setting (id, name, created_at) VALUES
(1, 'refund tracking', '2026-03-01 09:00:00.123456+00'),
(1000, 'events on', '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_order_replacement (id, replaced_order_id, order_id, replacements, created_at) VALUES
(30007, 10009, 30003, 1, '2026-03-01 09:00:00.123457+00');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(0, 'add-product', 'mug', 'z2/lnZyi26nMJKlL5aqXAV5C9aUQ7fcGtXx0jgHO3Xs', 10004, '2026-03-01 09:00:00.123456+00'),
(0, 'register', 'ada', 'vcBOrof7jwgzC0LW/EDZdXqvaveR+sEWq+FpNzsmKg4', 10001, '2026-03-01 09:00:00.123456+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(1, 1215140887255146026, '2027-01-09 19:26:20.154948+00', 10),
(2, 3867335925546970036, '2027-01-09 19:26:20.1581+00', 10),
(3, 2043245399489474604, '2027-01-09 19:26:20.15952+00', 10),
(4, 2292389255541993911, '2027-01-09 19:26:20.161237+00', 10),
(5, 0, '2027-01-09 19:26:20.154634+00', 10),
(6, 0, '2027-01-09 19:26:20.154641+00', 10),
(7, 0, '2027-01-09 19:26:20.154648+00', 10),
(8, 0, '2027-01-09 19:26:20.154654+00', 10),
(20001, 1228683659057628087, '2027-01-09 19:26:25.156988+00', 17),
(20002, 4172497492368586793, '2027-01-09 19:26:25.165568+00', 17),
(20003, 0, '2027-01-09 19:26:25.156709+00', 17),
(20004, 0, '2027-01-09 19:26:25.156716+00', 17),
(20005, 0, '2027-01-09 19:26:25.156721+00', 17),
(20006, 0, '2027-01-09 19:26:25.156726+00', 17),
(20007, 0, '2027-01-09 19:26:25.156731+00', 17),
(20008, 0, '2027-01-09 19:26:25.156737+00', 17),
(50001, 175661500800894186, '2027-01-09 19:26:25.213157+00', 10),
(50002, 1686751856614652331, '2027-01-09 19:26:25.220395+00', 10),
(50003, 1877176817170835813, '2027-01-09 19:26:25.229987+00', 10),
(50004, 0, '2027-01-09 19:26:25.21213+00', 10),
(50005, 0, '2027-01-09 19:26:25.212137+00', 10),
(50006, 0, '2027-01-09 19:26:25.212145+00', 10),
(50007, 0, '2027-01-09 19:26:25.212152+00', 10),
(50008, 0, '2027-01-09 19:26:25.212159+00', 10);
INSERT INTO ordering_id_block (id) VALUES
(1),
(2),
(3),
(4),
(5),
(6);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 7;
