/* Checks that the commands print what docs/guide/tutorial.md shows. */
def page = new File(basedir, '../../../../../docs/guide/tutorial.md').getText('UTF-8')
def log = new File(basedir, 'build.log').readLines().join('\n')
def outputs = (page =~ /(?ms)^```text\n(.*?)\n```$/).collect { it[1] }
assert outputs.size() == 2
outputs.each { assert log.contains(it) }
return true
