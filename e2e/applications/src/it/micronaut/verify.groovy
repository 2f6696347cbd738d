evaluate(new File(basedir, '../../../src/it/frameworks/verify.groovy'))
