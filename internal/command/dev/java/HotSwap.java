import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.InetAddress;
import java.net.Socket;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;

/**
 * Replaces classes of the running application without a restart, if all methods that changed have only run in requests.
 * What another method did, such as one that Spring called at the start, would not be done again.
 *
 * <p>The compiler sends a line for each save: the changed class files and methods, separated by tabs.
 */
public class HotSwap implements ClassFileTransformer {
  private static final String REQUEST = "org.apache.catalina.connector.CoyoteAdapter";
  private static final String CREATION = "org.springframework.beans.factory.support.AbstractAutowireCapableBeanFactory";
  /** Methods that have run in requests, such as com/shop/Cart.items, and those that have run outside of them. */
  private static final Set<String> INSIDE = ConcurrentHashMap.newKeySet();
  private static final Set<String> OUTSIDE = ConcurrentHashMap.newKeySet();
  /** Whether a thread serves requests. Tomcat's request threads run nothing else. */
  private static final ThreadLocal<Boolean> SERVES = ThreadLocal.withInitial(() -> isRunning(REQUEST));

  private final Instrumentation instrumentation;
  /** Has the application's own classes. Spring Boot's developer tools make a new one for each restart. */
  private volatile ClassLoader loader;

  private HotSwap(Instrumentation instrumentation) {
    this.instrumentation = instrumentation;
  }

  public static void premain(String port, Instrumentation instrumentation) {
    HotSwap swap = new HotSwap(instrumentation);
    instrumentation.addTransformer(swap);
    Thread thread = new Thread(() -> swap.serve(Integer.parseInt(port)), "pawskind");
    thread.setDaemon(true);
    thread.start();
  }

  /** Is called by each method of the application. A request can create a bean that stays, with what methods return. */
  public static void ran(String method) {
    if (!OUTSIDE.contains(method) && (!SERVES.get() || INSIDE.add(method) && isRunning(CREATION))) {
      OUTSIDE.add(method);
    }
  }

  private static boolean isRunning(String type) {
    return StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(type)));
  }

  /** Adds a call of ran to each method of the application's own classes. */
  @Override
  public byte[] transform(ClassLoader from, String type, Class<?> old, ProtectionDomain domain, byte[] code) {
    if (from == null || !from.getClass().getSimpleName().equals("RestartClassLoader")) {
      return null;
    }
    loader = from;
    ClassReader reader = new ClassReader(code);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new ClassVisitor(Opcodes.ASM9, writer) {
      @Override
      public MethodVisitor visitMethod(int access, String name, String types, String generic, String[] exceptions) {
        return new MethodVisitor(api, super.visitMethod(access, name, types, generic, exceptions)) {
          @Override
          public void visitCode() {
            super.visitCode();
            if (!name.startsWith("<")) { // no constructor
              visitLdcInsn(type + "." + name);
              visitMethodInsn(Opcodes.INVOKESTATIC, "HotSwap", "ran", "(Ljava/lang/String;)V", false);
            }
          }

          @Override
          public void visitMaxs(int stack, int variables) {
            super.visitMaxs(Math.max(stack, 1), variables);
          }
        };
      }
    }, 0);
    return writer.toByteArray();
  }

  /** Answers the compiler until it ends. The compiler closes a connection that has not answered in time. */
  private void serve(int port) {
    while (true) {
      try (Socket compiler = new Socket(InetAddress.getLoopbackAddress(), port);
          BufferedReader input = new BufferedReader(new InputStreamReader(compiler.getInputStream()));
          PrintStream output = new PrintStream(compiler.getOutputStream(), true)) {
        for (String line = input.readLine(); line != null; line = input.readLine()) {
          output.println(replace(line.split("\t")) ? "replaced" : "restart");
        }
      } catch (IOException e) {
        return;
      }
    }
  }

  private boolean replace(String[] changed) {
    List<ClassDefinition> definitions = new ArrayList<>();
    try {
      for (String name : changed) {
        if (!name.endsWith(".class")) {
          if (OUTSIDE.contains(name)) {
            return false;
          }
          continue;
        }
        Class<?> type = Class.forName(name.substring(0, name.length() - 6).replace('/', '.'), false, loader);
        if (type.isSynthetic()) { // has a table for a switch, which is filled only once
          return false;
        }
        try (InputStream code = loader.getResourceAsStream(name)) {
          definitions.add(new ClassDefinition(type, code.readAllBytes()));
        }
      }
      instrumentation.redefineClasses(definitions.toArray(ClassDefinition[]::new));
      return true;
    } catch (Exception | LinkageError e) { // the JVM replaces bodies of methods only
      return false;
    }
  }
}
