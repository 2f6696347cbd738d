evaluate(new File(basedir, '../../../src/it/jpa-shop/prebuild.groovy'))

/* The manual's application has a foreign key to the engine's tables, so it creates those tables in its own migration. */
def scripts = new File(basedir, '../../../../../jdbi-store/src/main/resources/META-INF/ordering-engine/h2')
    .listFiles().findAll { it.name.endsWith('.sql') }.sort { (it.name =~ /\d+/)[0] as int }
new File(basedir, 'src/main/resources/db/manual/V2__ordering_engine.sql').text = scripts*.text.join('\n')
return true
