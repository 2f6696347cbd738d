evaluate(new File(basedir, '../../../src/it/jpa-shop/prebuild.groovy'))
