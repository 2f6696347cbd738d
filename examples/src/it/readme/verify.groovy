def log = new File(basedir, 'build.log').readLines()
assert log.any { it.endsWith('Ada paid 8000') }: 'the program of docs/maven-and-gradle.md did not end with its order'
assert new File(basedir, 'target/surefire-reports/ShopTest.txt').text.contains('Tests run: 1,')
return true
