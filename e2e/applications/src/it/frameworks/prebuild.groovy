/* Copies the documented dependency and classes, unchanged, into a new project, as a new user would. */
def root = new File(basedir, '../../../../..')
def snippets = { String text, String language -> (text =~ /(?ms)^```$language\n(.*?)^```$/).collect { it[1] } }

def pom = new File(basedir, 'pom.xml')
def dependency = snippets(new File(root, 'docs/operations/databases.md').text, 'xml')[0]
if (basedir.name != 'jakarta-ee') {
  dependency += snippets(new File(root, 'docs/integrations/json.md').text, 'xml')[0]
}
pom.text = pom.text.replaceFirst('(?=  </dependencies>\n  <build>)', java.util.regex.Matcher.quoteReplacement(dependency))

def headings = ['Your rows and the order', 'Errors'] + [
    'quarkus': ['Quarkus'],
    'micronaut': ['Micronaut'],
    'jakarta-ee': ['Jakarta EE servers']][basedir.name]
def sources = new File(basedir, 'src/main/java/com/example/shop')
sources.mkdirs()
new File(root, 'docs/integrations/quarkus-micronaut-jakarta.md').text.split(/(?m)^## /)
    .findAll { it.readLines()[0] in headings }
    .collectMany { snippets(it, 'java') }
    .each { code ->
      def name = (code =~ /(?m)^(?:public )?(?:class|record) (\w+)/)[0][1]
      new File(sources, "${name}.java").text = code
    }

def common = new File(root, 'e2e/applications/src/it/frameworks').toPath()
common.resolve('src').toFile().eachFileRecurse(groovy.io.FileType.FILES) { file ->
  def copy = basedir.toPath().resolve(common.relativize(file.toPath()).toString()).toFile()
  copy.parentFile.mkdirs()
  copy.text = file.text
}
return true
