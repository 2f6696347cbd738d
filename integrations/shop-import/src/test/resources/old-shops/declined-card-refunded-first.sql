-- Tom's first payment went back to him. Then he paid again, and that money is there. His order is still PENDING.
-- It has to be packed, or its money returned. Lea paid order 3 twice, and only her second card has its money back.
UPDATE orders SET status = 'PENDING' WHERE id = 2;
UPDATE payment SET status = 'REFUNDED' WHERE id = 2;
INSERT INTO payment VALUES (4, 2, 'PAID', 34000, '2025-04-03 12:00:00', 'pay_4');
INSERT INTO payment VALUES (5, 3, 'PAID', 12000, '2025-04-04 12:01:00', 'pay_5'), (6, 3, 'PAID', -12000, '2025-04-05 12:00:00', 'pay_5');
-- then: order 2 waits for its shipment = yes
-- then: account of order 2 = 34000 sold, 0 refunded
-- then: payment pay_2 is reported again for order 2 = nothing
-- then: payment pay_4 is reported again for order 2 = nothing
-- then: cancel order 2 = 34000 outside
-- then: returned to pay_4 for order 2 = 34000
-- then: cancel order 3 = 12000 outside
-- then: returned to pay_3 for order 3 = 12000
