/* Copies the pom of docs/integrations/maven-and-gradle.md, and the README's program and test. */
def snippets = { String page, String language ->
  (new File(basedir, "../../../../../$page").text =~ /(?ms)^```$language\n(.*?)^```$/).collect { it[1] }
}
def page = 'docs/integrations/maven-and-gradle.md'
def pom = snippets(page, 'xml')[0]
new File(basedir, 'pom.xml').text = pom

def sources = new File(basedir, 'src/main/java')
sources.mkdirs()
new File(sources, 'Shop.java').text = snippets('README.md', 'java')[1]
def tests = new File(basedir, 'src/test/java')
tests.mkdirs()
new File(tests, 'ShopTest.java').text = snippets('README.md', 'java')[0]

/* Checks that every Maven or Gradle dependency in the documents is an artifact of this build. */
def root = new File(basedir, '../../../../..')
def version = (new File(root, 'pom.xml').text =~ /<version>(.*?)</)[0][1]
def modules = [root, new File(root, 'integrations')].collectMany { it.listFiles() as List }.collect { new File(it, 'pom.xml') }.findAll { it.exists() }
    .collect { (it.text =~ /(?s)<\/parent>.*?<artifactId>(.*?)</)[0][1] }
def pages = [new File(root, 'README.md')]
new File(root, 'docs').eachFileRecurse { if (it.name.endsWith('.md')) pages << it }
def shown = pages.collectMany { file ->
  (file.text =~ /io\.orderingengine(?::|<\/groupId>\s*<artifactId>)([\w-]+)(?::|<\/artifactId>\s*<version>)([\w.-]+)/)
      .collect { [file.name, it[1], it[2]] }
}
assert shown.count { it[0] == 'maven-and-gradle.md' } == 5
shown.each { assert it[1] in modules && it[2] == version }
return true
