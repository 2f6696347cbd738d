-- Tom has to pay 34000. He sent 15000, which went back, and then 5000. For order 3, 2000 came and went back. For order 4, all 4000 went back, and 1000 came again.
-- Only the 5000 and the 1000 are still there.
-- told: stock AT_ORDER
-- told: accept NO_DEADLINE
UPDATE orders SET status = 'PENDING' WHERE id > 1;
UPDATE payment SET status = 'REFUNDED', amount = 15000 WHERE id = 2;
UPDATE payment SET status = 'REFUNDED', amount = 2000 WHERE id = 3;
INSERT INTO payment VALUES (4, 2, 'PAID', 5000, '2025-04-03 12:00:00', 'pay_4');
INSERT INTO orders VALUES (4, 2, 'PENDING', 4000, '2025-04-05 10:00:00');
INSERT INTO order_item VALUES (5, 4, 2, 4000, 1);
INSERT INTO payment VALUES (5, 4, 'REFUNDED', 4000, '2025-04-05 10:00:00', 'pay_5'), (6, 4, 'PAID', 1000, '2025-04-06 10:00:00', 'pay_6');
-- then: order 2 waits for its shipment = no
-- then: cancel order 2 = 5000 outside
-- then: returned to pay_2 for order 2 = 15000
-- then: returned to pay_4 for order 2 = 5000
-- then: cancel order 3 = nothing
-- then: order 4 waits for its shipment = no
-- then: cancel order 4 = 1000 outside
-- then: returned to pay_6 for order 4 = 1000
-- may ask about: order 2, order 4
-- answered: accept PARTLY_PAID
