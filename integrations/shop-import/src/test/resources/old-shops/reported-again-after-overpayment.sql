-- Tom paid 6,000 too much for order 2, and got them back. The provider reports his payment of 40,000 again.
UPDATE payment SET amount = 40000 WHERE id = 2;
INSERT INTO payment VALUES (4, 2, 'PAID', -6000, '2025-04-05 12:00:00', 'pay_2');
-- then: account of order 2 = 34000 sold, 0 refunded
-- then: payment pay_2 of 40000 arrives for order 2 = accepted
-- then: owed for order 2 = nothing
-- then: cancel order 2 = 34000 outside
