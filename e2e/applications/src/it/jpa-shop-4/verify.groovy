evaluate(new File(basedir, '../../../src/it/jpa-shop/verify.groovy'))
