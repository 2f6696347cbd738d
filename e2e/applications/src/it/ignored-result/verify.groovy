def errors = new File(basedir, 'build.log').readLines().findAll { it.contains('[CheckReturnValue]') }
['topUp', 'item', 'tax', 'checkoutAsync'].each { call ->
  assert errors.any { it.contains("`$call(...)`") }: "nobody is told that the result of $call is ignored"
}
assert !errors.any { it.contains('orElseThrow') }: 'orElseThrow() has done its work when it returns'
return true
