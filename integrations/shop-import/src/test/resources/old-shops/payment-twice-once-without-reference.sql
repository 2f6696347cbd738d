-- Tom's payment has a copy without its reference. His card still gets all of its money back.
INSERT INTO payment VALUES (4, 2, 'PAID', 34000, '2025-04-03 11:00:00', NULL);
-- told: accept PAID_TWICE
-- then: cancel order 2 = 34000 outside
-- then: returned to pay_2 for order 2 = 34000
