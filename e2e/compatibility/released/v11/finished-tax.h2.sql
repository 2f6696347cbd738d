-- schema version 17
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(1, 'Ada', '2027-01-09 19:24:34.840173+00', '2027-01-09 19:24:34.840173+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(1, 1, 7900, '2027-01-09 19:24:34.840173+00', '2027-01-09 19:24:41.096059+00');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at, order_id) VALUES
(2, 1, 9000, 'TOP_UP', '2027-01-09 19:24:34.840173+00', null),
(30006, 1, -2200, 'USE', '2027-01-09 19:24:40.520946+00', 30001),
(40003, 1, 2200, 'REFUND', '2027-01-09 19:24:40.991763+00', 30001),
(40005, 1, -2200, 'USE', '2027-01-09 19:24:41.068251+00', 30008),
(40009, 1, 1100, 'REFUND', '2027-01-09 19:24:41.096059+00', 30008);
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(4, '', 'Mug', '2027-01-09 19:24:34.89118+00', '2027-01-09 19:24:34.89118+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name) VALUES
(6, 4, '', 1200, 6, true, '2027-01-09 19:24:34.89118+00', '2027-01-09 19:24:41.096059+00', 'Mug');
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, external_id, expires_at, version, created_at, modified_at, is_shared, coupon_id, is_expired, own_discount) VALUES
(9, 1, '2027-01-09 19:24:34.910511+00', 'PLACED', 2000, 0, 2000, null, '2027-01-09 19:54:34.910511+00', 1, '2027-01-09 19:24:34.910511+00', '2027-01-09 19:24:34.910511+00', false, 0, false, 0),
(30001, 1, '2027-01-09 19:24:40.520946+00', 'CANCELLED', 2200, 0, 2200, 'paid', null, 2, '2027-01-09 19:24:40.520946+00', '2027-01-09 19:24:40.991763+00', false, 0, false, null),
(30008, 1, '2027-01-09 19:24:40.613126+00', 'PAID', 2200, 0, 2200, 'unpaid', '2027-01-09 19:54:40.613126+00', 3, '2027-01-09 19:24:40.613126+00', '2027-01-09 19:24:41.096059+00', false, 0, false, 0);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name, charge, checkout_tax) VALUES
(10, 9, 6, 1000, 2, 0, 0, 0, '2027-01-09 19:24:34.910511+00', '2027-01-09 19:24:34.910511+00', 'Mug', null, null),
(30002, 30001, 6, 1000, 2, 0, 0, 0, '2027-01-09 19:24:40.520946+00', '2027-01-09 19:24:40.520946+00', 'Mug', 200, 200),
(30009, 30008, 6, 1000, 2, 0, 1, 1, '2027-01-09 19:24:40.613126+00', '2027-01-09 19:24:41.096059+00', 'Mug', 200, 200);
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, created_at, modified_at) VALUES
(11, 9, 'PENDING', 2000, null, '2027-01-09 19:24:34.910511+00', '2027-01-09 19:24:34.910511+00'),
(30003, 30001, 'REFUNDED', 2200, '2027-01-09 19:24:40.520946+00', '2027-01-09 19:24:40.520946+00', '2027-01-09 19:24:40.991763+00'),
(30010, 30008, 'PARTLY_REFUNDED', 2200, '2027-01-09 19:24:41.068251+00', '2027-01-09 19:24:40.613126+00', '2027-01-09 19:24:41.096059+00');
INSERT INTO ordering_refund (id, order_id, amount, created_at, units) VALUES
(40007, 30008, 1100, '2027-01-09 19:24:41.096059+00', 1);
INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at) VALUES
(3, 1, 'USER_REGISTERED', 1, 1, 9000, 0, '2027-01-09 19:24:34.840173+00'),
(5, 4, 'PRODUCT_ADDED', 4, 0, 0, 0, '2027-01-09 19:24:34.89118+00'),
(8, 6, 'OPTION_ADDED', 6, 0, 9, 0, '2027-01-09 19:24:34.89118+00'),
(13, 9, 'ORDER_PLACED', 9, 1, 2000, 1, '2027-01-09 19:24:34.910511+00'),
(30007, 10, 'ORDER_PAID', 30001, 1, 2200, 1, '2027-01-09 19:24:40.520946+00'),
(30013, 4, 'ORDER_PLACED', 30008, 1, 2200, 1, '2027-01-09 19:24:40.613126+00'),
(40002, 10, 'ORDER_CANCELLED', 30001, 1, 2200, 2, '2027-01-09 19:24:40.991763+00'),
(40004, 4, 'ORDER_PAID', 30008, 1, 2200, 2, '2027-01-09 19:24:41.068251+00'),
(40008, 4, 'ORDER_REFUNDED', 30008, 1, 1100, 3, '2027-01-09 19:24:41.096059+00');
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id) VALUES
(7, 6, 9, '2027-01-09 19:24:34.89118+00', null),
(40001, 6, 2, '2027-01-09 19:24:40.991763+00', 30001),
(40006, 6, 1, '2027-01-09 19:24:41.096059+00', 30008);
INSERT INTO ordering_setting (id, name, created_at) VALUES
(1000, 'events on', '2027-01-09 19:24:40.458044+00');
INSERT INTO ordering_order_metadata (id, order_id, metadata_key, metadata_value, created_at) VALUES
(12, 9, 'city', 'Leeds', '2027-01-09 19:24:34.910511+00'),
(30005, 30001, 'city', 'Leeds', '2027-01-09 19:24:40.520946+00'),
(30012, 30008, 'city', 'Leeds', '2027-01-09 19:24:40.613126+00');
INSERT INTO ordering_refund_item (id, order_id, refund_id, order_item_id, quantity, price, discount_share, charge, withheld, created_at) VALUES
(40010, 30008, 40007, 30009, 1, 1000, 0, 100, 0, '2027-01-09 19:24:41.096059+00');
INSERT INTO ordering_order_tax (id, order_id, percent_micros, is_default, is_included, rounding, gross_amount, tax_amount, created_at) VALUES
(30004, 30001, 10000000, true, false, 'HALF_UP', 2200, 200, '2027-01-09 19:24:40.520946+00'),
(30011, 30008, 10000000, true, false, 'HALF_UP', 2200, 200, '2027-01-09 19:24:40.613126+00');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(0, 'refund', '6bdfdbb4-7b0c-4e28-8504-8abbf988c516', 'tKd6N1GySjmPBF+w2VIsc7drZcj92O72r6WGY2XPKns', 40007, '2027-01-09 19:24:41.096059+00'),
(1, 'order', 'key', 'Y0vyyRWtTuszh0yumGfHwPMV3ow/MpoZrFruUvpGzG4', 9, '2027-01-09 19:24:34.910511+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(10001, 2889742838557713514, '2027-01-09 19:24:34.884189+00', 11),
(10002, 2593864045197570324, '2027-01-09 19:24:34.891964+00', 11),
(10003, 760053904177575531, '2027-01-09 19:24:34.91213+00', 11),
(10004, 0, '2027-01-09 19:24:34.883609+00', 11),
(10005, 0, '2027-01-09 19:24:34.883615+00', 11),
(10006, 0, '2027-01-09 19:24:34.883621+00', 11),
(10007, 0, '2027-01-09 19:24:34.883626+00', 11),
(10008, 0, '2027-01-09 19:24:34.883631+00', 11),
(20001, 3692117152659251922, '2027-01-09 19:24:40.494004+00', 17),
(20002, 2315319151001919220, '2027-01-09 19:24:40.583987+00', 17),
(20003, 2238936944708893447, '2027-01-09 19:24:40.622162+00', 17),
(20004, 0, '2027-01-09 19:24:40.49346+00', 17),
(20005, 0, '2027-01-09 19:24:40.493468+00', 17),
(20006, 0, '2027-01-09 19:24:40.493474+00', 17),
(20007, 0, '2027-01-09 19:24:40.493481+00', 17),
(20008, 0, '2027-01-09 19:24:40.493487+00', 17),
(50001, 3434418694013536249, '2027-01-09 19:24:41.032671+00', 11),
(50002, 2619839190565673287, '2027-01-09 19:24:41.069904+00', 11),
(50003, 42015697044895022, '2027-01-09 19:24:41.114139+00', 11),
(50004, 0, '2027-01-09 19:24:41.031709+00', 11),
(50005, 0, '2027-01-09 19:24:41.031715+00', 11),
(50006, 0, '2027-01-09 19:24:41.031719+00', 11),
(50007, 0, '2027-01-09 19:24:41.031724+00', 11),
(50008, 0, '2027-01-09 19:24:41.031729+00', 11);
INSERT INTO ordering_id_block (id) VALUES
(1),
(2),
(3),
(4),
(5),
(6);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 7;
