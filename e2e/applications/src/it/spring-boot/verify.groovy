/* Checks that tests ran, because a build without tests would also pass. */
def reports = new File(basedir, 'target/surefire-reports').listFiles().findAll { it.name.endsWith('.txt') }
def counts = reports.collect { it.text }
assert counts.size() == 4: "test classes that ran: $reports"
assert counts.every { it.contains('Failures: 0, Errors: 0, Skipped: 0') }: counts
return true
