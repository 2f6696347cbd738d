/* Does what a newcomer does: copies the pom and the programs of the documents, and lets the IDE add the README's imports. */
def snippets = { String page, String language ->
  (new File(basedir, "../../../../$page").text =~ /(?ms)^```$language\n(.*?)^```$/).collect { it[1] }
}
def page = 'docs/maven-and-gradle.md'
def pom = snippets(page, 'xml')[0]
new File(basedir, 'pom.xml').text = pom

def packages = ['', 'balance.', 'catalog.', 'coupon.', 'memory.', 'order.', 'user.', 'value.']
def sources = new File(basedir, 'src/main/java')
sources.mkdirs()
new File(sources, 'Shop.java').text = snippets(page, 'java')[0]
new File(sources, 'FirstProgram.java').text = packages.collect { "import io.orderingengine.${it}*;\n" }.join() +
    "class FirstProgram {\n  public static void main(String[] args) {\n${snippets('README.md', 'java')[0]}  }\n}\n"

/* Every dependency that a page shows, for Maven or for Gradle, is one of this build. */
def root = new File(basedir, '../../../..')
def version = (new File(root, 'pom.xml').text =~ /<version>(.*?)</)[0][1]
def modules = [root, new File(root, 'integrations')].collectMany { it.listFiles() as List }.collect { new File(it, 'pom.xml') }.findAll { it.exists() }
    .collect { (it.text =~ /(?s)<\/parent>.*?<artifactId>(.*?)</)[0][1] }
def pages = new File(root, 'docs').listFiles().findAll { it.name.endsWith('.md') } + new File(root, 'README.md')
def shown = pages.collectMany { file ->
  (file.text =~ /io\.orderingengine(?::|<\/groupId>\s*<artifactId>)([\w-]+)(?::|<\/artifactId>\s*<version>)([\w.-]+)/)
      .collect { [file.name, it[1], it[2]] }
}
assert shown.count { it[0] == 'maven-and-gradle.md' } == 5
shown.each { assert it[1] in modules && it[2] == version }
return true
