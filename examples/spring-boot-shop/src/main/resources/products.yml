# At startup, the shop adds the products and options that its catalog lacks. It does not change existing ones: change
# their names, prices and stock in the console. Quote a value that YAML would read as a number or as yes or no.
#
#shop:
#  products:
#    - id: mug
#      name: Mug
#      options:
#        - { value: red, sku: MUG-RED, price: 12.00, stock: 40 }
#        - { value: blue, sku: MUG-BLUE, price: 12.00, stock: 25 }
