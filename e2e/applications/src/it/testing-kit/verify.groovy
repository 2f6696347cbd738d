['junit-5', 'junit-6'].each { junit ->
  def report = new File(basedir, "target/$junit/TEST-com.example.host.TestingKitTest.xml")
  assert report.exists(): "no test ran with $junit"
  def suite = report.readLines().find { it.contains('<testsuite ') }
  ['tests="2"', 'errors="0"', 'failures="0"', 'skipped="0"'].each { count ->
    assert suite.contains(count): "$junit: $suite"
  }
}
return true
