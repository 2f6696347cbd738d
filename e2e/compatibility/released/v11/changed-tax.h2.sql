-- schema version 17
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(1, 'Ada', '2027-01-09 19:24:26.502516+00', '2027-01-09 19:24:26.502516+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(1, 1, 8000, '2027-01-09 19:24:26.502516+00', '2027-01-09 19:24:32.257562+00');
INSERT INTO ordering_coupon (id, discount_price, quantity, opening_quantity, validity_micros, created_at, modified_at, percent, minimum_order) VALUES
(30001, 0, 1, 1, 31536000000000, '2027-01-09 19:24:31.677598+00', '2027-01-09 19:24:32.531227+00', 50, 0);
INSERT INTO ordering_issued_coupon (id, user_id, coupon_id, status, expired_at, created_at) VALUES
(30010, 1, 30001, 'USED', '2028-01-09 19:24:31.80166+00', '2027-01-09 19:24:31.80166+00');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at, order_id) VALUES
(2, 1, 9000, 'TOP_UP', '2027-01-09 19:24:26.502516+00', null),
(30008, 1, -2000, 'USE', '2027-01-09 19:24:31.720462+00', 30003),
(40004, 1, 1000, 'REFUND', '2027-01-09 19:24:32.257562+00', 30003);
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(4, '', 'Mug', '2027-01-09 19:24:26.615083+00', '2027-01-09 19:24:26.615083+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name) VALUES
(6, 4, '', 1200, 4, true, '2027-01-09 19:24:26.615083+00', '2027-01-09 19:24:32.257562+00', 'Mug');
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, external_id, expires_at, version, created_at, modified_at, is_shared, coupon_id, is_expired, own_discount) VALUES
(9, 1, '2027-01-09 19:24:26.670999+00', 'PLACED', 2000, 0, 2000, null, '2027-01-09 19:54:26.670999+00', 1, '2027-01-09 19:24:26.670999+00', '2027-01-09 19:24:26.670999+00', false, 0, false, 0),
(30003, 1, '2027-01-09 19:24:31.720462+00', 'PAID', 2000, 0, 2000, 'paid', null, 2, '2027-01-09 19:24:31.720462+00', '2027-01-09 19:24:32.257562+00', false, 0, false, null),
(30011, 1, '2027-01-09 19:24:31.80166+00', 'PLACED', 2000, 0, 2000, 'unpaid', '2027-01-09 19:54:31.80166+00', 2, '2027-01-09 19:24:31.80166+00', '2027-01-09 19:24:32.531227+00', false, 0, false, 0);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name, checkout_tax) VALUES
(10, 9, 6, 1000, 2, 0, 0, 0, '2027-01-09 19:24:26.670999+00', '2027-01-09 19:24:26.670999+00', 'Mug', null),
(30004, 30003, 6, 1000, 2, 0, 1, 1, '2027-01-09 19:24:31.720462+00', '2027-01-09 19:24:32.257562+00', 'Mug', 400),
(30012, 30011, 6, 1000, 2, 0, 0, 0, '2027-01-09 19:24:31.80166+00', '2027-01-09 19:24:32.531227+00', 'Mug', 200);
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, created_at, modified_at) VALUES
(11, 9, 'PENDING', 2000, null, '2027-01-09 19:24:26.670999+00', '2027-01-09 19:24:26.670999+00'),
(30005, 30003, 'PARTLY_REFUNDED', 2000, '2027-01-09 19:24:31.720462+00', '2027-01-09 19:24:31.720462+00', '2027-01-09 19:24:32.257562+00'),
(30013, 30011, 'PENDING', 2000, null, '2027-01-09 19:24:31.80166+00', '2027-01-09 19:24:32.531227+00');
INSERT INTO ordering_refund (id, order_id, amount, created_at, units) VALUES
(40002, 30003, 1000, '2027-01-09 19:24:32.257562+00', 1);
INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at, subtype) VALUES
(3, 1, 'USER_REGISTERED', 1, 1, 9000, 0, '2027-01-09 19:24:26.502516+00', null),
(5, 4, 'PRODUCT_ADDED', 4, 0, 0, 0, '2027-01-09 19:24:26.615083+00', null),
(8, 6, 'OPTION_ADDED', 6, 0, 9, 0, '2027-01-09 19:24:26.615083+00', null),
(13, 9, 'ORDER_PLACED', 9, 1, 2000, 1, '2027-01-09 19:24:26.670999+00', null),
(30002, 10, 'COUPON_CREATED', 30001, 0, 1, 0, '2027-01-09 19:24:31.677598+00', null),
(30009, 12, 'ORDER_PAID', 30003, 1, 2000, 1, '2027-01-09 19:24:31.720462+00', null),
(30015, 6, 'COUPON_ISSUED', 30010, 1, 0, 0, '2027-01-09 19:24:31.80166+00', null),
(30018, 7, 'ORDER_PLACED', 30011, 1, 1000, 1, '2027-01-09 19:24:31.80166+00', null),
(40003, 12, 'ORDER_REFUNDED', 30003, 1, 1000, 2, '2027-01-09 19:24:32.257562+00', null),
(40006, 7, 'ORDER_MONEY_CHANGED', 30011, 1, 2000, 2, '2027-01-09 19:24:32.531227+00', 'COUPON_CHANGED');
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id) VALUES
(7, 6, 9, '2027-01-09 19:24:26.615083+00', null),
(40001, 6, 1, '2027-01-09 19:24:32.257562+00', 30003);
INSERT INTO ordering_setting (id, name, created_at) VALUES
(1000, 'events on', '2027-01-09 19:24:31.637767+00');
INSERT INTO ordering_order_change (id, order_id, kind, amount, created_at) VALUES
(40007, 30011, 'COUPON_CHANGED', 1000, '2027-01-09 19:24:32.531227+00');
INSERT INTO ordering_coupon_claim (id, issued_coupon_id, coupon_id, released_at, created_at) VALUES
(30014, 30010, 30001, '2027-01-09 19:24:32.531227+00', '2027-01-09 19:24:31.80166+00');
INSERT INTO ordering_order_metadata (id, order_id, metadata_key, metadata_value, created_at) VALUES
(12, 9, 'city', 'Leeds', '2027-01-09 19:24:26.670999+00'),
(30007, 30003, 'city', 'Leeds', '2027-01-09 19:24:31.720462+00'),
(30017, 30011, 'city', 'Leeds', '2027-01-09 19:24:31.80166+00');
INSERT INTO ordering_refund_item (id, order_id, refund_id, order_item_id, quantity, price, discount_share, charge, withheld, created_at) VALUES
(40005, 30003, 40002, 30004, 1, 1000, 0, 0, 0, '2027-01-09 19:24:32.257562+00');
INSERT INTO ordering_order_tax (id, order_id, percent_micros, is_default, is_included, rounding, gross_amount, tax_amount, created_at) VALUES
(30006, 30003, 25000000, true, true, 'HALF_UP', 2000, 400, '2027-01-09 19:24:31.720462+00'),
(30016, 30011, 25000000, true, true, 'HALF_UP', 1000, 200, '2027-01-09 19:24:31.80166+00');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(0, 'refund', '02a1a992-6d2a-4422-8d39-25bd3d9c7a3c', 'p54f124PnMWdTKuePGgF1mJhIQJPMCJxEnzyzsY+N04', 40002, '2027-01-09 19:24:32.257562+00'),
(1, 'order', 'key', 'Y0vyyRWtTuszh0yumGfHwPMV3ow/MpoZrFruUvpGzG4', 9, '2027-01-09 19:24:26.670999+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(10001, 2016855395793834787, '2027-01-09 19:24:26.595131+00', 11),
(10002, 1616860040097178088, '2027-01-09 19:24:26.631217+00', 11),
(10003, 166342084528875710, '2027-01-09 19:24:26.720607+00', 11),
(10004, 0, '2027-01-09 19:24:26.589902+00', 11),
(10005, 0, '2027-01-09 19:24:26.589993+00', 11),
(10006, 0, '2027-01-09 19:24:26.590004+00', 11),
(10007, 0, '2027-01-09 19:24:26.590013+00', 11),
(10008, 0, '2027-01-09 19:24:26.59002+00', 11),
(20001, 2929913291610800166, '2027-01-09 19:24:31.659628+00', 17),
(20002, 4316031565746518020, '2027-01-09 19:24:31.700878+00', 17),
(20003, 2447174053561182073, '2027-01-09 19:24:31.771039+00', 17),
(20004, 2429501399223215765, '2027-01-09 19:24:31.85746+00', 17),
(20005, 0, '2027-01-09 19:24:31.659086+00', 17),
(20006, 0, '2027-01-09 19:24:31.659092+00', 17),
(20007, 0, '2027-01-09 19:24:31.659099+00', 17),
(20008, 0, '2027-01-09 19:24:31.659106+00', 17),
(50001, 2545986068832038314, '2027-01-09 19:24:32.456943+00', 11),
(50002, 112041205895968302, '2027-01-09 19:24:32.563812+00', 11),
(50003, 0, '2027-01-09 19:24:32.455418+00', 11),
(50004, 0, '2027-01-09 19:24:32.455425+00', 11),
(50005, 0, '2027-01-09 19:24:32.455432+00', 11),
(50006, 0, '2027-01-09 19:24:32.455481+00', 11),
(50007, 0, '2027-01-09 19:24:32.45549+00', 11),
(50008, 0, '2027-01-09 19:24:32.455498+00', 11);
INSERT INTO ordering_id_block (id) VALUES
(1),
(2),
(3),
(4),
(5),
(6);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 7;
