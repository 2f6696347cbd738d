shop:
  name: Acme
  # Never change the currency of a database that has products: stored amounts are not converted.
  currency: USD
  delivery: 4.00
  # Applies to the prices and to delivery. Write 19 for 19%.
  tax-percent: 8
  # true if your prices include the tax, false if it is added in the cart.
  tax-included: false
  # Where you deliver. Without a list, customers choose among all countries.
#  countries: [United States, Canada]

# At startup, the shop adds what its catalog lacks. It recognises a product by its id or a sku, and takes the names and
# values from this file, also if staff have changed them. Use the console to change a price, a stock or a sku, or to
# stop selling an item. Write numbers without thousands separators. To use these lines, delete only the "#".
#  products:
#    - id: mug
#      name: Mug
#      options:
#        - value: red
#          sku: MUG-RED
#          price: 12.00
#          stock: 40
#        - value: blue
#          sku: MUG-BLUE
#          price: 12.00
#          stock: 25
#    - id: teapot
#      name: Teapot
#      price: 28.00
#      stock: 10
#    - id: name-mug
#      name: Mug with your name (made to order)
#      price: 18.00
#      stock: unlimited
