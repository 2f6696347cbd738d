-- schema version 5
INSERT INTO ordering_user (id, name, created_at, modified_at) VALUES
(1, 'Ada', '1970-01-01 00:00:00+00', '1970-01-01 00:00:00+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(1, 1, 0, '1970-01-01 00:00:00+00', '1970-01-01 00:00:00+00');
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(1, '', 'Mug', '1970-01-01 00:00:00+00', '1970-01-01 00:00:00+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name) VALUES
(1, 1, '', 1000, 8, true, '1970-01-01 00:00:00+00', '1970-01-01 00:00:00+00', 'Mug');
INSERT INTO ordering_order (id, user_id, order_date, status, total_amount, discount_amount, payment_amount, version, created_at, modified_at, other_refunds, is_shared) VALUES
(1, 1, '2025-04-02 14:00:00+00', 'PAID', 1000, 0, 1000, 1, '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00', 500, false),
(2, 1, '2025-04-02 14:00:00+00', 'PAID', 1000, 0, 1000, 1, '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00', 500, false);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name) VALUES
(1, 1, 1, 1000, 1, 0, 0, 0, '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00', 'Mug'),
(2, 2, 1, 1000, 1, 0, 0, 0, '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00', 'Mug');
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, reference, created_at, modified_at) VALUES
(1, 1, 'PARTLY_REFUNDED', 1000, '2025-04-02 14:00:00+00', 'card-1', '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00'),
(2, 2, 'PARTLY_REFUNDED', 1000, '2025-04-02 14:00:00+00', 'card-2', '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00');
INSERT INTO ordering_refund (id, order_id, amount, created_at) VALUES
(10001, 1, 500, '2025-04-02 14:00:00+00'),
(10004, 2, 500, '2025-04-02 14:00:00+00');
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at) VALUES
(1, 1, 10, '1970-01-01 00:00:00+00');
INSERT INTO ordering_repayment (id, order_id, reason, cause, reference, amount, done_at, created_at, modified_at) VALUES
(10003, 1, 'REFUND', '10003', 'card-1', 500, '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00'),
(10006, 2, 'REFUND', '10006', 'card-2', 500, '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00');
INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at) VALUES
(10002, 1, 'card-1', 1000, false, '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00'),
(10005, 2, 'card-2', 1000, false, '2025-04-02 14:00:00+00', '2025-04-02 14:00:00+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(20001, 1, '2027-01-09 19:26:28.508156+00', 5),
(20002, 0, '2027-01-09 19:26:28.506865+00', 5),
(20003, 0, '2027-01-09 19:26:28.506871+00', 5),
(20004, 0, '2027-01-09 19:26:28.506875+00', 5),
(20005, 0, '2027-01-09 19:26:28.50688+00', 5),
(20006, 0, '2027-01-09 19:26:28.506885+00', 5),
(20007, 0, '2027-01-09 19:26:28.50689+00', 5),
(20008, 0, '2027-01-09 19:26:28.506895+00', 5);
INSERT INTO ordering_id_block (id) VALUES
(2),
(3),
(4);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 5;
