package io.orderingengine.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * A class loader that reloads the engine's classes and redirects their JDK calls for time, threads
 * and randomness to the {@link DeterministicScheduler}. The bytecode is otherwise unchanged.
 */
final class SimulationClassLoader extends ClassLoader {
  private static final String ENGINE = "io.orderingengine.";
  private static final String SCHEDULER = DeterministicScheduler.class.getName().replace('.', '/');
  private static final List<String> REPLACED =
      List.of(
          "java/lang/System.nanoTime()J",
          "java/util/concurrent/locks/LockSupport.parkNanos(J)V",
          "java/util/concurrent/locks/LockSupport.parkNanos(Ljava/lang/Object;J)V",
          "java/util/concurrent/locks/LockSupport.unpark(Ljava/lang/Thread;)V",
          "java/lang/Thread.currentThread()Ljava/lang/Thread;",
          "java/lang/Thread.interrupted()Z",
          "java/lang/Thread.isInterrupted()Z",
          "java/lang/Thread.start()V",
          "java/util/concurrent/ThreadLocalRandom.nextLong(J)J",
          "java/util/concurrent/ThreadLocalRandom.nextLong(JJ)J",
          "java/util/concurrent/locks/ReentrantLock.lock()V",
          "java/util/concurrent/CountDownLatch.await(JLjava/util/concurrent/TimeUnit;)Z",
          "java/util/concurrent/Semaphore.tryAcquire(JLjava/util/concurrent/TimeUnit;)Z",
          "java/util/concurrent/TimeUnit.sleep(J)V",
          "java/util/concurrent/Executors.newFixedThreadPool"
              + "(ILjava/util/concurrent/ThreadFactory;)Ljava/util/concurrent/ExecutorService;",
          "java/util/concurrent/Executors.newCachedThreadPool"
              + "(Ljava/util/concurrent/ThreadFactory;)Ljava/util/concurrent/ExecutorService;");

  SimulationClassLoader(ClassLoader parent) {
    super(parent);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(ENGINE)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? define(name) : loaded;
    }
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    String path = name.replace('.', '/') + ".class";
    try (InputStream in = getParent().getResourceAsStream(path)) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] code = in.readAllBytes();
      boolean isOurs = name.startsWith(DeterministicScheduler.class.getPackageName());
      byte[] used = isOurs ? code : simulated(code);
      return defineClass(name, used, 0, used.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static byte[] simulated(byte[] code) {
    var writer = new ClassWriter(0);
    new ClassReader(code)
        .accept(
            new ClassVisitor(Opcodes.ASM9, writer) {
              @Override
              public MethodVisitor visitMethod(
                  int access, String name, String type, String signature, String[] exceptions) {
                return new CallRedirector(
                    super.visitMethod(access, name, type, signature, exceptions));
              }
            },
            0);
    return writer.toByteArray();
  }

  /** Redirects the JDK calls in one method to the {@link DeterministicScheduler}. */
  private static final class CallRedirector extends MethodVisitor {
    CallRedirector(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String type, boolean isInterface) {
      boolean isThread = owner.endsWith("Thread") && name.equals("start");
      String called = isThread ? "java/lang/Thread" : owner;
      if (!REPLACED.contains(called + "." + name + type)) {
        super.visitMethodInsn(opcode, owner, name, type, isInterface);
        return;
      }
      String receiver = opcode == Opcodes.INVOKESTATIC ? "" : "L" + called + ";";
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC, SCHEDULER, name, "(" + receiver + type.substring(1), false);
    }
  }
}
