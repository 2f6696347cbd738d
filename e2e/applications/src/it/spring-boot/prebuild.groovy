/* Copies the dependencies and classes from the documentation unchanged into a new project, as a new user would. */
def root = new File(basedir, '../../../../..')
def snippets = { String page, String language ->
  (new File(root, "docs/$page").text =~ /(?ms)^```$language\n(.*?)^```$/).collect { it[1] }
}

def pom = new File(basedir, 'pom.xml')
def dependencies = snippets('integrations/spring-boot.md', 'xml')[0] + snippets('guide/testing.md', 'xml')[0]
pom.text = pom.text.replaceFirst('(?=  </dependencies>)', java.util.regex.Matcher.quoteReplacement(dependencies))

def sources = new File(basedir, 'src/main/java/com/example/shop')
sources.mkdirs()
snippets('integrations/spring-boot.md', 'java').each { code ->
  def name = (code =~ /(?m)^(?:public )?class (\w+)/)[0][1]
  new File(sources, "${name}.java").text = code
}

def common = new File(root, 'e2e/applications/src/it/spring-boot').toPath()
common.resolve('src').toFile().eachFileRecurse(groovy.io.FileType.FILES) { file ->
  def copy = basedir.toPath().resolve(common.relativize(file.toPath()).toString()).toFile()
  copy.parentFile.mkdirs()
  copy.text = file.text
}

def samples = 'src/test/java/io/orderingengine/spring/SampleRecords.java'
new File(basedir, samples).parentFile.mkdirs()
new File(basedir, samples).text = new File(root, "integrations/spring-boot-starter/$samples").text
return true
