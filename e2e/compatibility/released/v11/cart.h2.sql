-- schema version 11
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(1, 'Ada', '2027-01-09 19:24:43.749364+00', '2027-01-09 19:24:43.749364+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(1, 1, 9000, '2027-01-09 19:24:43.749364+00', '2027-01-09 19:24:43.749364+00');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at) VALUES
(2, 1, 9000, 'TOP_UP', '2027-01-09 19:24:43.749364+00');
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(4, '', 'Mug', '2027-01-09 19:24:43.768992+00', '2027-01-09 19:24:43.768992+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name) VALUES
(6, 4, '', 1200, 7, true, '2027-01-09 19:24:43.768992+00', '2027-01-09 19:24:43.770935+00', 'Mug');
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, is_shared, coupon_id, is_expired, own_discount) VALUES
(9, 1, '2027-01-09 19:24:43.770935+00', 'PLACED', 2000, 0, 2000, '2027-01-09 19:54:43.770935+00', 1, '2027-01-09 19:24:43.770935+00', '2027-01-09 19:24:43.770935+00', false, 0, false, 0);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES
(10, 9, 6, 1000, 2, 0, 0, 0, '2027-01-09 19:24:43.770935+00', '2027-01-09 19:24:43.770935+00', 'Mug');
INSERT INTO ordering_payment (id, order_id, status, amount, created_at, modified_at) VALUES
(11, 9, 'PENDING', 2000, '2027-01-09 19:24:43.770935+00', '2027-01-09 19:24:43.770935+00');
INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at) VALUES
(3, 1, 'USER_REGISTERED', 1, 1, 9000, 0, '2027-01-09 19:24:43.749364+00'),
(5, 4, 'PRODUCT_ADDED', 4, 0, 0, 0, '2027-01-09 19:24:43.768992+00'),
(8, 6, 'OPTION_ADDED', 6, 0, 9, 0, '2027-01-09 19:24:43.768992+00'),
(13, 9, 'ORDER_PLACED', 9, 1, 2000, 1, '2027-01-09 19:24:43.770935+00');
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at) VALUES
(7, 6, 9, '2027-01-09 19:24:43.768992+00');
INSERT INTO ordering_order_metadata (id, order_id, metadata_key, metadata_value, created_at) VALUES
(12, 9, 'city', 'Leeds', '2027-01-09 19:24:43.770935+00');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(1, 'order', 'key', 'Y0vyyRWtTuszh0yumGfHwPMV3ow/MpoZrFruUvpGzG4', 9, '2027-01-09 19:24:43.770935+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(10001, 1952295650779138305, '2027-01-09 19:24:43.76803+00', 11),
(10002, 2508212382724829468, '2027-01-09 19:24:43.76931+00', 11),
(10003, 799989282074597413, '2027-01-09 19:24:43.775387+00', 11),
(10004, 0, '2027-01-09 19:24:43.766912+00', 11),
(10005, 0, '2027-01-09 19:24:43.766917+00', 11),
(10006, 0, '2027-01-09 19:24:43.766922+00', 11),
(10007, 0, '2027-01-09 19:24:43.766927+00', 11),
(10008, 0, '2027-01-09 19:24:43.766932+00', 11);
INSERT INTO ordering_id_block (id) VALUES
(1),
(2);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 3;
