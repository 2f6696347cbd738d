-- Noah has paid 1000 of 3600: his purchase is PARTIALLY_PAID, and paid_so_far has the sum, as has his one charge.
-- It may not be shipped before the rest is there.
-- base: base-purchases.sql
-- told: stock AT_ORDER
-- told: accept NO_DEADLINE
ALTER TABLE purchase ADD paid_so_far BIGINT;
UPDATE purchase SET paid_so_far = total;
UPDATE purchase SET state = 'PARTIALLY_PAID', paid_so_far = 1000 WHERE purchase_id = 2;
UPDATE charge SET amount = 1000 WHERE charge_id = 2;
-- then: order 2 waits for its shipment = no
-- then: order 3 waits for its shipment = yes
-- may ask about: PARTIALLY_PAID, paid_so_far, order 2, payment 2
-- answered: PARTIALLY_PAID means order PLACED
-- answered: ignore ORDERS paid_so_far
-- answered: accept PARTLY_PAID
