evaluate(new File(basedir, '../../../src/it/spring-boot/prebuild.groovy'))
