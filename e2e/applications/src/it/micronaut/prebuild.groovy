evaluate(new File(basedir, '../../../src/it/frameworks/prebuild.groovy'))
