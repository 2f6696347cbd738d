/* WildFly hides JDK modules that no jar declares as a dependency. Every engine command fails without this module. */
def core = new File(localRepositoryPath, 'io/orderingengine/ordering-engine-core')
def jars = core.listFiles().findAll { it.directory }*.listFiles().flatten().findAll { it.name ==~ /.*(SNAPSHOT|\d)\.jar/ }
assert jars && jars.every { new java.util.jar.JarFile(it).manifest.mainAttributes.getValue('Dependencies') == 'jdk.jfr' }
return true
