/* Copies the Stripe mock and the example's HTTP client into this project's tests. */
def root = new File(basedir, '../../../../..')
def tests = new File(basedir, 'src/test/java')
['integrations/stripe/src/test/java': ['stripe/MockStripe', 'stripe/MockStripeSchema'],
 'examples/spring-boot-shop/src/test/java': ['examples/shop/HttpBrowser']].each { folder, classes ->
  classes.collect { "io/orderingengine/${it}.java" }.each { name ->
    def copy = new File(tests, name)
    copy.parentFile.mkdirs()
    copy.bytes = new File(root, "$folder/$name").bytes
  }
}

/* e2e/shop tests the example with the root pom's versions, so the example's own pom must have the same. */
def build = new File(root, 'pom.xml').text
def example = new File(root, 'examples/spring-boot-shop/pom.xml').text
assert (example =~ /<version>(.*?)</)[0][1] == (build =~ /<spring-boot-4.version>(.*?)</)[0][1]
assert (example =~ /<ordering-engine.version>(.*?)</)[0][1] == (build =~ /<version>(.*?)</)[0][1]
return true
