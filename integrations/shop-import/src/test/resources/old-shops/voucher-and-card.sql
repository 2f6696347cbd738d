-- Tom paid 24000 by card, and 10000 with a voucher, which has no reference. Lea's voucher of 5000 came first, and 1000 of it went back.
-- No card is asked for more than it paid.
UPDATE payment SET amount = 24000 WHERE id = 2;
INSERT INTO payment VALUES (4, 2, 'PAID', 10000, '2025-04-03 11:00:00', NULL);
UPDATE payment SET amount = 5000, reference = NULL WHERE id = 3;
INSERT INTO payment VALUES (5, 3, 'PAID', 7000, '2025-04-04 12:00:00', 'pay_5');
ALTER TABLE payment ADD refunded_amount BIGINT;
UPDATE payment SET refunded_amount = 1000 WHERE id = 3;
-- then: the report advises fromBalance = yes
-- then: cancel order 2 = 34000 outside
-- then: returned to pay_2 for order 2 = 24000
-- then: returned to pay_5 for order 3 = 0
-- then: cancel order 3 = 11000 outside
-- then: returned to pay_5 for order 3 = 7000
