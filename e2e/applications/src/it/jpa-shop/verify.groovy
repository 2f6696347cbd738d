/* Checks that tests ran, because a build without tests would also pass. */
def reports = new File(basedir, 'target/surefire-reports').listFiles().findAll { it.name.endsWith('.txt') }
assert !reports.empty
assert reports.every { it.text.contains('Failures: 0, Errors: 0') }: reports*.text
return true
