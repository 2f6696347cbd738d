/*
 * Assembles two applications: a JPA shop in com.example.shop, and the classes of the manual's pages on Spring Boot in
 * com.example.manual. The dependencies also come from the documentation.
 */
def root = new File(basedir, '../../../../..')
def snippets = { String page, String language ->
  (new File(root, "docs/$page").text =~ /(?ms)^```$language\n(.*?)^```$/).collect { it[1] }
}
def write = { String path, String text ->
  def file = new File(basedir, path)
  file.parentFile.mkdirs()
  file.text = text
}

def pom = new File(basedir, 'pom.xml')
def dependencies = snippets('integrations/spring-boot.md', 'xml')[0] + snippets('guide/testing.md', 'xml')[0]
pom.text = pom.text.replaceFirst('(?=  </dependencies>)', java.util.regex.Matcher.quoteReplacement(dependencies))

['integrations/spring-boot.md', 'integrations/spring-boot-in-depth.md', 'reference/spring-boot-settings.md'].collectMany { snippets(it, 'java') }.each { code ->
  def name = (code =~ /(?m)^(?:public )?class (\w+)/)[0][1]
  write("src/main/java/com/example/manual/${name}.java", code.replace('com.example.shop', 'com.example.manual'))
}

def shared = new File(root, 'e2e/applications/src/it/jpa-shop').toPath()
shared.resolve('src').toFile().eachFileRecurse(groovy.io.FileType.FILES) { file ->
  def text = file.text
  if (basedir.name == 'jpa-shop-4') { // Spring Boot 4 has its test slices in other packages
    text = text
        .replace('boot.test.autoconfigure.orm.jpa.', 'boot.data.jpa.test.autoconfigure.')
        .replace('boot.test.autoconfigure.jdbc.', 'boot.jdbc.test.autoconfigure.')
  }
  write(shared.relativize(file.toPath()).toString(), text)
}

def samples = 'src/test/java/io/orderingengine/spring/SampleRecords.java'
write(samples, new File(root, "integrations/spring-boot-starter/$samples").text)
return true
