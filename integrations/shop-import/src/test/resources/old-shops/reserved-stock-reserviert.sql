-- This shop takes stock when it ships. 8 cups are on the shelf (bestand), of which 3 are reserved (reserviert): two for Anna's paid order, and one for
-- Jonas's unpaid one, so 5 are available (verfuegbar). When his order expires, there are 6 cups to sell, and 7 plates.
-- base: base-german.sql
-- told: OFFEN means order PLACED
-- told: accept NO_DEADLINE
ALTER TABLE varianten ADD reserviert INT;
ALTER TABLE varianten ADD verfuegbar INT;
UPDATE varianten SET bestand = 8, reserviert = 3, verfuegbar = 5 WHERE id = 1;
UPDATE varianten SET bestand = 10, reserviert = 4, verfuegbar = 6 WHERE id = 2;
UPDATE bestellungen SET zustand = 'OFFEN' WHERE bestell_nr = 12;
DELETE FROM zahlungen WHERE id = 2;
-- then: expire unpaid orders = 1
-- then: stock of option 1 = 6
-- then: stock of option 2 = 7
-- may ask about: bestand, stock, reserviert, verfuegbar, product_details 1, product_details 2, order 12
-- answered: PRODUCT_OPTIONS are SELECT v.*, artikel_nr AS product_id, farbe AS option_value, preis AS price, bestand AS stock, verfuegbar AS available_stock FROM varianten v
-- answered: ignore PRODUCT_OPTIONS reserviert
