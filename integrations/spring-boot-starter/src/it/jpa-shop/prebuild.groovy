/* Adds the starter dependency from docs/spring-boot.md, and the sources shared by all Spring Boot versions. */
def root = new File(basedir, '../../../../..')
def starter = (new File(root, 'docs/spring-boot.md').text =~ /(?ms)^```xml\n(.*?)^```$/)[0][1]
def system = System.getProperty('os.name').startsWith('Mac') ? 'darwin' : 'linux'
def machine = System.getProperty('os.arch') == 'aarch64' ? 'arm64v8' : 'amd64'
def pom = new File(basedir, 'pom.xml')
pom.text = pom.text
    .replaceFirst('(?=  </dependencies>)', java.util.regex.Matcher.quoteReplacement(starter))
    .replace('PLATFORM', "$system-$machine")

def copy = { String folder, String path ->
  def file = new File(basedir, path)
  file.parentFile.mkdirs()
  file.text = new File(root, "integrations/spring-boot-starter/src/it/$folder/$path").text
}
copy('common', 'src/test/java/com/example/shop/ShopHttpClient.java')
def shared = new File(root, 'integrations/spring-boot-starter/src/it/jpa-shop').toPath()
shared.resolve('src').toFile().eachFileRecurse(groovy.io.FileType.FILES) { file ->
  copy('jpa-shop', shared.relativize(file.toPath()).toString())
}
return true
