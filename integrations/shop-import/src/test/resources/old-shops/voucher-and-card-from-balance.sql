-- As the report advises, the method VOUCHER is declared, so that its money goes to Tom's balance.
ALTER TABLE payment ADD method VARCHAR(20);
UPDATE payment SET amount = 24000, method = 'CARD' WHERE id = 2;
INSERT INTO payment VALUES (4, 2, 'PAID', 10000, '2025-04-03 11:00:00', NULL, 'VOUCHER');
-- told: VOUCHER means balance
-- then: cancel order 2 = 10000 balance and 24000 outside
