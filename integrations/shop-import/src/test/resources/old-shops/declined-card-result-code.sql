-- payment has no status, but the provider's result_code: 0000 is a success, and 5105 a refused card. That was Tom's, and his order is still PENDING.
-- Nobody may pack it; Lea's orders wait for their shipment.
-- told: stock AT_ORDER
-- told: accept NO_DEADLINE
ALTER TABLE payment DROP COLUMN status;
ALTER TABLE payment ADD result_code VARCHAR(4);
UPDATE payment SET result_code = '0000';
UPDATE payment SET result_code = '5105' WHERE id = 2;
UPDATE orders SET status = 'PENDING' WHERE id = 2;
-- then: order 2 waits for its shipment = no
-- then: order 1 waits for its shipment = yes
-- then: order 3 waits for its shipment = yes
-- may ask about: result_code, payment 2, order 2
-- answered: PAYMENTS are SELECT t.*, CASE WHEN result_code = '0000' THEN 'PAID' ELSE 'FAILED' END AS status FROM payment t
