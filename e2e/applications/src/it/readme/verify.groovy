def log = new File(basedir, 'build.log').readLines()
assert log.any { it.endsWith('Charge 3800 cents') }: 'the program of the README did not print its order'
assert new File(basedir, 'target/surefire-reports/ShopTest.txt').text.contains('Tests run: 1,')
return true
