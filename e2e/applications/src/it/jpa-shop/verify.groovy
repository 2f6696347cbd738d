/* Checks that tests ran, because a build without tests would also pass. */
def reports = new File(basedir, 'target/surefire-reports').listFiles().findAll { it.name.endsWith('.txt') }
def manual = reports.findAll { it.name.startsWith('com.example.manual.') }
assert manual.size() == 4 && reports.size() > 4: "test classes that ran: $reports"
assert manual.every { it.text.contains('Skipped: 0') }: manual*.text
assert reports.every { it.text.contains('Failures: 0, Errors: 0') }: reports*.text
return true
