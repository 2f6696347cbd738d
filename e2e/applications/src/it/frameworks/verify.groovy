/* Checks that tests ran, because a build without tests would also pass. */
def reports = new File(basedir, 'target/surefire-reports').listFiles().findAll { it.name.endsWith('.txt') }*.text
assert reports.size() == 1 && reports[0].contains('Failures: 0, Errors: 0, Skipped: 0'): reports
return true
