/* Adds the dependencies from the documentation, and the sources shared by all Spring Boot versions. */
def root = new File(basedir, '../../../../..')
def dependencies = ['integrations/spring-boot.md', 'guide/testing.md'].sum { page ->
  (new File(root, "docs/$page").text =~ /(?ms)^```xml\n(.*?)^```$/)[0][1]
}
def pom = new File(basedir, 'pom.xml')
pom.text = pom.text.replaceFirst('(?=  </dependencies>)', java.util.regex.Matcher.quoteReplacement(dependencies))

def copy = { String folder, String path ->
  def file = new File(basedir, path)
  file.parentFile.mkdirs()
  file.text = new File(root, "e2e/applications/src/it/$folder/$path").text
  if (basedir.name == 'jpa-shop-4') { // Spring Boot 4 has its test slices in other packages
    file.text = file.text
        .replace('boot.test.autoconfigure.orm.jpa.', 'boot.data.jpa.test.autoconfigure.')
        .replace('boot.test.autoconfigure.jdbc.', 'boot.jdbc.test.autoconfigure.')
  }
}
copy('spring-boot', 'src/test/java/com/example/shop/ShopHttpClient.java')
def shared = new File(root, 'e2e/applications/src/it/jpa-shop').toPath()
shared.resolve('src').toFile().eachFileRecurse(groovy.io.FileType.FILES) { file ->
  copy('jpa-shop', shared.relativize(file.toPath()).toString())
}
return true
