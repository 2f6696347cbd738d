-- schema version 17
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(1, 'Ada', '2027-01-09 19:24:17.04158+00', '2027-01-09 19:24:17.04158+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(1, 1, 0, '2027-01-09 19:24:17.04158+00', '2027-01-09 19:24:17.04158+00');
INSERT INTO ordering_balance_history (id, balance_id, amount, transaction_type, created_at) VALUES
(2, 1, 0, 'TOP_UP', '2027-01-09 19:24:17.04158+00');
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(8642000000000014, '', 'Balance top-up', '2027-01-09 19:24:17.091953+00', '2027-01-09 19:24:17.091953+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name) VALUES
(8642000000000014, 8642000000000014, '', 0, 0, false, '2027-01-09 19:24:17.091953+00', '2027-01-09 19:24:17.091953+00', 'Balance top-up');
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, expires_at, version, created_at, modified_at, is_shared, coupon_id, is_expired, own_discount) VALUES
(4, 1, '2027-01-09 19:24:17.100708+00', 'PAID', 900, 0, 900, '2027-01-09 19:54:17.100708+00', 2, '2027-01-09 19:24:17.100708+00', '2027-01-09 19:24:18.558024+00', false, 0, false, 0);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES
(5, 4, 8642000000000014, 900, 1, 0, 0, 0, '2027-01-09 19:24:17.100708+00', '2027-01-09 19:24:17.100708+00', 'Balance top-up');
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, reference, created_at, modified_at) VALUES
(6, 4, 'PAID', 900, '2027-01-09 19:24:18.558024+00', 'pi', '2027-01-09 19:24:17.100708+00', '2027-01-09 19:24:18.558024+00');
INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at) VALUES
(20001, 4, 'pi', 900, false, '2027-01-09 19:24:18.558024+00', '2027-01-09 19:24:18.558024+00');
INSERT INTO ordering_setting (id, name, created_at) VALUES
(1, 'refund tracking', '2027-01-09 19:24:18.558024+00');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(1, 'place top-up', 'k', '+2sc+qodfs4YONmLV5ZZlNN/Gv3miiRdYo2Dey60hwk', 4, '2027-01-09 19:24:17.100708+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(10001, 4252630417119293022, '2027-01-09 19:24:17.082663+00', 17),
(10002, 783730208257080255, '2027-01-09 19:24:17.097467+00', 17),
(10003, 837676926588639963, '2027-01-09 19:24:17.154998+00', 17),
(10004, 0, '2027-01-09 19:24:17.076009+00', 17),
(10005, 0, '2027-01-09 19:24:17.076024+00', 17),
(10006, 0, '2027-01-09 19:24:17.076039+00', 17),
(10007, 0, '2027-01-09 19:24:17.076054+00', 17),
(10008, 0, '2027-01-09 19:24:17.076067+00', 17),
(30001, 4589616178972350560, '2027-01-09 19:24:18.816484+00', 13),
(30002, 0, '2027-01-09 19:24:18.806447+00', 13),
(30003, 0, '2027-01-09 19:24:18.806472+00', 13),
(30004, 0, '2027-01-09 19:24:18.806484+00', 13),
(30005, 0, '2027-01-09 19:24:18.806495+00', 13),
(30006, 0, '2027-01-09 19:24:18.806505+00', 13),
(30007, 0, '2027-01-09 19:24:18.806514+00', 13),
(30008, 0, '2027-01-09 19:24:18.806524+00', 13);
INSERT INTO ordering_id_block (id) VALUES
(1),
(2),
(3),
(4);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 5;
