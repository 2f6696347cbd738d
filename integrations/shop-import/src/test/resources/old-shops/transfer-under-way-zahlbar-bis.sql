-- Jonas pays by bank transfer, for which the shop gives him time until zahlbar_bis, a DATE in 2037. Order and payment are OFFEN, which is open.
-- His order must not expire before that, and is paid when the money arrives.
-- base: base-german.sql
-- told: OFFEN means order PLACED
-- told: OFFEN means payment PENDING
-- told: stock AT_ORDER
ALTER TABLE bestellungen ADD zahlbar_bis DATE;
UPDATE bestellungen SET zustand = 'OFFEN', zahlbar_bis = '2037-01-15' WHERE bestell_nr = 12;
UPDATE zahlungen SET zustand = 'OFFEN', bezahlt_am = NULL, transaktion = NULL WHERE id = 2;
-- then: expire unpaid orders = 0
-- then: payment transfer-1 of 2000 arrives for order 12 = accepted
-- then: status of order 12 = PAID
-- may ask about: zahlbar_bis, order 12, payment 2
-- answered: ORDERS are SELECT b.*, bestell_nr AS id, kunden_nr AS user_id, zustand AS status, summe AS payment_amount, bestellt_am AS order_date, zahlbar_bis AS expires_at FROM bestellungen b
