evaluate(new File(basedir, '../../../src/it/spring-boot/verify.groovy'))
