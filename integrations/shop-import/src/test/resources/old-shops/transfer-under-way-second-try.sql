-- Tom's card was declined. Now he pays by bank transfer, for which his second payment gives him time until 2037.
-- His order must not expire before that.
-- told: stock AT_ORDER
ALTER TABLE payment ADD expires_at TIMESTAMP NULL;
UPDATE orders SET status = 'PENDING' WHERE id = 2;
UPDATE payment SET status = 'FAILED', paid_at = NULL WHERE id = 2;
INSERT INTO payment VALUES (4, 2, 'WAITING', 34000, NULL, NULL, '2037-05-01 12:00:00');
-- then: expire unpaid orders = 0
-- then: payment transfer-1 of 34000 arrives for order 2 = accepted
