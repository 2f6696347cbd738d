/* Creates the files of docs/guide/tutorial.md word for word, and checks that invoker.properties runs its commands. */
def page = new File(basedir, '../../../../../docs/guide/tutorial.md').getText('UTF-8')
def files = (page =~ /(?ms)^Create `([^`]+)`[^\n]*\n\n```\w+\n(.*?)^```$/).collect { it }
assert files.size() == (page =~ /(?m)^```(java|xml)$/).count
files.each { all, name, content ->
  def file = new File(basedir, name)
  file.parentFile.mkdirs()
  file.setText(content, 'UTF-8')
}
assert (page =~ /(?ms)^```sh\n(.*?)\n```$/).collect { it[1] } == ['mvn -q compile exec:java', 'mvn test']
return true
