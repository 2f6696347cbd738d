-- schema version 8
INSERT INTO ordering_user (id, name, email, external_id, created_at, modified_at) VALUES
(1, 'Ada', 'ada@example.org', 'ada', '2027-01-09 19:24:59.67264+00', '2027-01-09 19:24:59.67264+00');
INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) VALUES
(1, 1, 8785, '2027-01-09 19:24:59.67264+00', '2027-01-09 19:25:00.981461+00');
INSERT INTO ordering_coupon (id, discount_price, quantity, opening_quantity, validity_micros, created_at, modified_at, percent, minimum_order) VALUES
(18, 0, 1, 1, 31536000000000, '2027-01-09 19:25:00.172109+00', '2027-01-09 19:25:00.172109+00', 5, 0),
(20, 10, 1, 2, 31536000000000, '2027-01-09 19:25:00.249155+00', '2027-01-09 19:25:00.306286+00', 0, 0);
INSERT INTO ordering_issued_coupon (id, user_id, coupon_id, status, used_at, expired_at, created_at) VALUES
(23, 1, 20, 'USED', '2027-01-09 19:25:00.319433+00', '2028-01-09 19:25:00.306286+00', '2027-01-09 19:25:00.306286+00');
INSERT INTO ordering_balance_history (id, balance_id, issued_coupon_id, amount, transaction_type, created_at, order_id, reason) VALUES
(2, 1, null, 0, 'TOP_UP', '2027-01-09 19:24:59.67264+00', null, null),
(4, 1, null, 9000, 'TOP_UP', '2027-01-09 19:24:59.815604+00', null, null),
(6, 1, null, -10, 'WITHDRAWAL', '2027-01-09 19:24:59.876845+00', null, 'fee'),
(28, 1, 23, -400, 'USE', '2027-01-09 19:25:00.319433+00', 25, null),
(37, 1, null, 97, 'REFUND', '2027-01-09 19:25:00.674914+00', 25, null),
(40, 1, null, 88, 'REFUND', '2027-01-09 19:25:00.741067+00', 25, null),
(43, 1, null, 10, 'REFUND', '2027-01-09 19:25:00.804521+00', 25, null),
(49, 1, null, -400, 'USE', '2027-01-09 19:25:00.876966+00', 44, null),
(52, 1, null, 400, 'REFUND', '2027-01-09 19:25:00.91458+00', 44, null),
(56, 1, null, -10, 'USE', '2027-01-09 19:25:00.941964+00', 53, null),
(59, 1, null, -390, 'USE', '2027-01-09 19:25:00.959588+00', 53, null),
(62, 1, null, 400, 'REFUND', '2027-01-09 19:25:00.981461+00', 53, null);
INSERT INTO ordering_product (id, brand, name, created_at, modified_at) VALUES
(8, 'Acme', 'Mug', '2027-01-09 19:24:59.948857+00', '2027-01-09 19:24:59.948857+00');
INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at, item_name) VALUES
(10, 8, 'red', 10, 1, true, '2027-01-09 19:24:59.948857+00', '2027-01-09 19:24:59.948857+00', 'Acme Mug, red'),
(13, 8, 'blue', 100, 46, true, '2027-01-09 19:24:59.970861+00', '2027-01-09 19:25:00.981461+00', 'Acme Mug, blue');
INSERT INTO ordering_order (id, user_id, issued_coupon_id, order_date, status, total_amount, discount_amount, payment_amount, external_id, expires_at, version, created_at, modified_at, shipped_at, fee_amount, balance_amount, is_shared, coupon_id, is_expired, own_discount) VALUES
(25, 1, 23, '2027-01-09 19:25:00.319433+00', 'PAID', 420, 20, 400, 'A-1', null, 6, '2027-01-09 19:25:00.319433+00', '2027-01-09 19:25:00.804521+00', '2027-01-09 19:25:00.57635+00', 10, null, false, 20, false, null),
(44, 1, null, '2027-01-09 19:25:00.830854+00', 'CANCELLED', 400, 0, 400, null, '2027-01-09 19:55:00.830854+00', 3, '2027-01-09 19:25:00.830854+00', '2027-01-09 19:25:00.91458+00', null, null, null, false, 0, false, 0),
(53, 1, null, '2027-01-09 19:25:00.941964+00', 'CANCELLED', 400, 0, 400, null, '2027-01-09 19:55:00.941964+00', 3, '2027-01-09 19:25:00.941964+00', '2027-01-09 19:25:00.981461+00', null, null, 10, false, 0, false, 0);
INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, restocked, created_at, modified_at, name, charge, shipped, returned) VALUES
(26, 25, 13, 100, 4, 20, 2, 1, '2027-01-09 19:25:00.319433+00', '2027-01-09 19:25:00.741067+00', 'Acme Mug, blue', 10, 4, 2),
(45, 44, 13, 100, 4, 0, 0, 0, '2027-01-09 19:25:00.830854+00', '2027-01-09 19:25:00.830854+00', 'Acme Mug, blue', null, null, null),
(54, 53, 13, 100, 4, 0, 0, 0, '2027-01-09 19:25:00.941964+00', '2027-01-09 19:25:00.941964+00', 'Acme Mug, blue', null, null, null);
INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, created_at, modified_at) VALUES
(27, 25, 'PARTLY_REFUNDED', 400, '2027-01-09 19:25:00.319433+00', '2027-01-09 19:25:00.319433+00', '2027-01-09 19:25:00.674914+00'),
(46, 44, 'REFUNDED', 400, '2027-01-09 19:25:00.876966+00', '2027-01-09 19:25:00.830854+00', '2027-01-09 19:25:00.91458+00'),
(55, 53, 'REFUNDED', 400, '2027-01-09 19:25:00.959588+00', '2027-01-09 19:25:00.941964+00', '2027-01-09 19:25:00.981461+00');
INSERT INTO ordering_refund (id, order_id, amount, created_at, units) VALUES
(35, 25, 97, '2027-01-09 19:25:00.674914+00', 1),
(38, 25, 88, '2027-01-09 19:25:00.741067+00', 1),
(41, 25, 10, '2027-01-09 19:25:00.804521+00', 0);
INSERT INTO ordering_stock_adjustment (id, product_detail_id, units, created_at, order_id, shelf_units) VALUES
(11, 10, 1, '2027-01-09 19:24:59.948857+00', null, null),
(14, 13, 50, '2027-01-09 19:24:59.970861+00', null, null),
(16, 13, -1, '2027-01-09 19:24:59.978771+00', null, -1),
(34, 13, 1, '2027-01-09 19:25:00.674914+00', 25, 1),
(50, 13, 4, '2027-01-09 19:25:00.91458+00', 44, null),
(60, 13, 4, '2027-01-09 19:25:00.981461+00', 53, null);
INSERT INTO ordering_shipment_item (id, shipment_id, order_id, order_item_id, product_detail_id, quantity, reference, created_at) VALUES
(30, 30, 25, 26, 13, 1, 'box', '2027-01-09 19:25:00.363104+00'),
(32, 32, 25, 26, 13, 3, null, '2027-01-09 19:25:00.57635+00');
INSERT INTO ordering_command_key (scope, command, idempotency_key, content, result_id, created_at) VALUES
(0, 'add-option', 'add option', 's3F5nH2mdDLByGQ8/nf9G22NY+wXczB52mjDq6Bm0LQ', 13, '2027-01-09 19:24:59.970861+00'),
(0, 'add-product', 'add', 'P4W5tAsdn/Edz435peGmKbwvkMLzY8+gjab8pXGrLak', 8, '2027-01-09 19:24:59.948857+00'),
(0, 'adjust-stock', 'adjust stock', 'ImLYnDJ6TZU8AqxzPWo36Kv3qJvBxQw+TdZ5HNPi1t4', 13, '2027-01-09 19:24:59.978771+00'),
(0, 'cancel', 'cancel', '1tEMTVyYNqEHqDjwRnyW5o56VbdMeYsGN5g+GDMoJtY', 44, '2027-01-09 19:25:00.91458+00'),
(0, 'create-coupon', 'create', 'JeeCCKE1VLXQGQvnAyNk9S+PxWgwNUXH2AJfqetOTfQ', 20, '2027-01-09 19:25:00.249155+00'),
(0, 'create-coupon', 'create percent', 'JrkZCbcKZ5Nr8g26VK22nyHmBWAuhU6dcPvETAHWWhY', 18, '2027-01-09 19:25:00.172109+00'),
(0, 'extend-coupon', 'add quantity', 'V2sbNBtBuzwplcVkjKN4H3fNX4O/cwpfLHZxxykP5PY', 20, '2027-01-09 19:25:00.25945+00'),
(0, 'pay', 'pay', 'j+/PoIaSyNB2yNMGaBOyi5caYM8aMey5ZO+imgIfY6c', 44, '2027-01-09 19:25:00.876966+00'),
(0, 'refund', 'refund broken', '4Don7ia6cSAHc43rbPXP2LUX/B+vKJrfqm2boyKAshs', 38, '2027-01-09 19:25:00.741067+00'),
(0, 'refund', 'refund intact', '/k+vP2uvdUDNybweU6GUNrVtGvxJ4XyxRg5S15yuw84', 35, '2027-01-09 19:25:00.674914+00'),
(0, 'refund money', 'refund', 'IOqamMVeAeYSklX+11mQDQ04lWoy9GJmi8icVw96qMk', 41, '2027-01-09 19:25:00.804521+00'),
(0, 'register', 'register', 'MUQK4nV826Npe5QQLnfwlbY5jSH+DcCVLBoXEJ3Vrw4', 1, '2027-01-09 19:24:59.67264+00'),
(0, 'set-on-sale', 'set for sale', '1zTAbHDD7coFEYyOzIC73ltRf9JKD3pX/2bOrMvldUk', 13, '2027-01-09 19:25:00.13226+00'),
(0, 'ship items', 'ship one', 'iF786jvDao5UP1CsJb0PDdUlFqC/8VvAOPROgYuJwVA', 30, '2027-01-09 19:25:00.363104+00'),
(0, 'ship items', 'ship rest', 'MLY2a7x7hZz/gD0f6evVmb6zP2iWNAh2vHwWcwlGwHw', 32, '2027-01-09 19:25:00.57635+00'),
(1, 'cancel', 'cancel own', 'zFfxh1tdpaeteFirWeymeuAACWOgJkCGC2uFw7Od6CI', 53, '2027-01-09 19:25:00.981461+00'),
(1, 'issue', 'issue', 'Ascbq/b0n6RqPgtexp4qNhx5v9e6wPREI4KOkHp9WoU', 23, '2027-01-09 19:25:00.306286+00'),
(1, 'order', 'checkout', 'OkNbfPEe+ReSA0K2J+sNptHuH0Qw4yIz6t7cIUn19l4', 25, '2027-01-09 19:25:00.319433+00'),
(1, 'order', 'place', 'P8NwnsZlEq6Lyxf7EarxwEmfYzRvy/c5joZ4pTGkoBs', 44, '2027-01-09 19:25:00.830854+00'),
(1, 'order', 'place own', 'zkdZSoRZ3X2Iel2SmQETHcdxvo4HnWHzwfnNkjdcOw0', 53, '2027-01-09 19:25:00.941964+00'),
(1, 'pay', 'pay own', 'uEW6uBPhN+gVr0W+YudiLR7UbGBeGDIww4R/wjOd27s', 53, '2027-01-09 19:25:00.959588+00'),
(1, 'top-up', 'top up', 'm6/+pzviyWtT/POEtYDk6Bxao929ETEd9imR9ofykQs', 1, '2027-01-09 19:24:59.815604+00'),
(1, 'withdraw', 'withdraw', 'WAQ9h6zof/AWalcMfHAK24jB1I8mDVtICMLTnM8MxCI', 1, '2027-01-09 19:24:59.876845+00');
INSERT INTO ordering_commit_marker (id, transaction_number, used_at, version) VALUES
(10001, 3, '2027-01-09 19:25:00.805945+00', 8),
(10002, 3, '2027-01-09 19:25:00.842364+00', 8),
(10003, 3, '2027-01-09 19:25:00.890176+00', 8),
(10004, 3, '2027-01-09 19:25:00.9212+00', 8),
(10005, 3, '2027-01-09 19:25:00.943183+00', 8),
(10006, 3, '2027-01-09 19:25:00.967362+00', 8),
(10007, 3, '2027-01-09 19:25:00.987481+00', 8),
(10008, 2, '2027-01-09 19:25:00.770718+00', 8);
INSERT INTO ordering_id_block (id) VALUES
(1),
(2);
ALTER TABLE ordering_id_block ALTER COLUMN id RESTART WITH 3;
