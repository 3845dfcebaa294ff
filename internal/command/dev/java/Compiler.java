import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles the sources of a module at each line of its input, in a compiler that stays warm. The line has the changed
 * files, separated by tabs. If their declarations are the same as before, only they are compiled; otherwise, or if the
 * line is empty, all files are. The classes appear together, when all are compiled.
 *
 * <p>It prints a line for each error, and one with the milliseconds: "failed", "compiled", or "replaced" if the running
 * application has the change already. The first line of its output is the port at which it waits for HotSwap.
 *
 * <p>Arguments: the class path, the folder of the sources and the folder of the classes.
 */
class Compiler {
  private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
  /** Keeps the libraries open. */
  private final StandardJavaFileManager manager = compiler.getStandardFileManager(null, Locale.ENGLISH, null);
  private final Path sources;
  private final Path classes;
  private final Path work;
  private final List<String> options;
  /** Changed files that could not be compiled yet. */
  private final Set<String> failed = new LinkedHashSet<>();
  /** What the last compilation has found in each source. */
  private final Map<URI, Source> known = new HashMap<>();
  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private Socket application;

  /**
   * A source file. The declarations are what other files can see. The parts are the bodies of methods by names such as
   * com/shop/Cart.load, the rest of each class by the name of the class, and the imports. Each import is a part of its
   * own, so that adding one needs no restart.
   */
  private record Source(Map<String, String> declarations, Map<String, String> parts) {
    Source() {
      this(new TreeMap<>(), new TreeMap<>());
    }
  }

  private Compiler(String[] arguments) throws IOException {
    sources = Path.of(arguments[1]);
    classes = Path.of(arguments[2]);
    work = Files.createTempDirectory(classes.getParent(), ".classes-");
    options = new ArrayList<>(List.of("-classpath", classes + File.pathSeparator + arguments[0], "-d", work.toString(),
        "-parameters", "-g", "-nowarn"));
    if (Runtime.version().feature() >= 21) {
      options.add("-proc:full"); // from 23 on, annotation processors run only on request
    }
  }

  public static void main(String[] arguments) throws IOException {
    Compiler compiler = new Compiler(arguments);
    System.out.println(compiler.server.getLocalPort());
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      long start = System.nanoTime();
      compiler.failed.addAll(List.of(line.split("\t")));
      String result = compiler.compileChanged(List.copyOf(compiler.failed));
      if (!result.equals("failed")) {
        compiler.failed.clear();
      }
      System.out.printf("%s %d%n", result, (System.nanoTime() - start) / 1_000_000);
    }
    delete(compiler.work);
  }

  private String compileChanged(List<String> changed) throws IOException {
    List<Path> files = changed.stream().filter(file -> file.endsWith(".java")).map(Path::of).toList();
    if (!known.isEmpty() && !files.isEmpty() && files.stream().allMatch(Files::exists)) {
      Map<URI, Source> now = compile(files);
      if (now == null) {
        return "failed";
      }
      if (now.keySet().stream().allMatch(file -> known.containsKey(file)
          && known.get(file).declarations.equals(now.get(file).declarations))) {
        List<String> names = replaceClasses();
        boolean onlyBodies = files.size() == changed.size() && !names.isEmpty();
        for (URI file : now.keySet()) {
          onlyBodies &= addChangedMethods(known.put(file, now.get(file)), now.get(file), names);
        }
        return onlyBodies && swap(names) ? "replaced" : "compiled";
      }
    }
    List<Path> all;
    try (Stream<Path> found = Files.walk(sources)) {
      all = found.filter(file -> file.toString().endsWith(".java")).toList();
    }
    Map<URI, Source> now = compile(all);
    if (now == null) {
      return "failed";
    }
    known.clear();
    known.putAll(now);
    deleteOld();
    replaceClasses();
    return "compiled";
  }

  /** Adds the methods whose bodies differ. It returns false if something else differs, too. */
  private static boolean addChangedMethods(Source old, Source now, List<String> names) {
    for (Map.Entry<String, String> part : old.parts.entrySet()) {
      String name = part.getKey();
      if (part.getValue().equals(now.parts.get(name))) {
        continue;
      }
      if (!name.contains(".") || !now.parts.containsKey(name)) {
        return false;
      }
      names.add(name);
    }
    return true;
  }

  /** Compiles files into the work folder. It returns what is in them, or null if they have errors, which it prints. */
  private Map<URI, Source> compile(List<Path> files) throws IOException {
    delete(work);
    Files.createDirectories(work);
    Map<URI, Source> found = new HashMap<>();
    DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
    JavacTask task = (JavacTask) compiler.getTask(null, manager, problems, options, null,
        manager.getJavaFileObjectsFromPaths(files));
    Map<String, Source> types = new HashMap<>();
    for (CompilationUnitTree unit : task.parse()) {
      Source source = found.computeIfAbsent(unit.getSourceFile().toUri(), file -> new Source());
      for (ImportTree line : unit.getImports()) {
        source.parts.put(line.toString().replace('.', '/'), "");
      }
      String name = unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
      for (Tree type : unit.getTypeDecls()) {
        if (type instanceof ClassTree outer) {
          types.put(name + outer.getSimpleName(), source);
          addParts(outer, (name + outer.getSimpleName()).replace('.', '/'), source.parts);
        }
      }
    }
    for (Element element : task.analyze()) {
      Source source = types.get(element.toString());
      if (source != null) {
        StringWriter text = new StringWriter();
        task.getElements().printElements(text, element);
        // Other files do not see private members and comments.
        source.declarations.put(element.toString(), text.toString().replaceAll("(?m)^ *(private |/?\\*).*\\R", ""));
      }
    }
    if (!print(problems)) {
      return null;
    }
    task.generate();
    return found;
  }

  private static void addParts(ClassTree type, String name, Map<String, String> found) {
    StringBuilder rest = new StringBuilder().append(type.getModifiers()).append(type.getTypeParameters())
        .append(type.getExtendsClause()).append(type.getImplementsClause());
    for (Tree member : type.getMembers()) {
      if (member instanceof ClassTree inner) {
        addParts(inner, name + "$" + inner.getSimpleName(), found);
      } else if (member instanceof MethodTree method && method.getReturnType() != null && method.getBody() != null) {
        found.merge(name + "." + method.getName(), method.getBody().toString(), String::concat);
        rest.append(method.getModifiers()).append(method.getName()).append(method.getParameters());
      } else { // also constructors
        rest.append(member);
      }
    }
    found.put(name, rest.toString());
  }

  /** Asks the application to replace its classes. */
  private boolean swap(List<String> names) throws IOException {
    try {
      if (application == null) {
        server.setSoTimeout(100); // milliseconds: the application has connected long ago, or cannot
        application = server.accept();
        application.setSoTimeout(5000);
      }
      new PrintStream(application.getOutputStream(), true).println(String.join("\t", names));
      String answer = new BufferedReader(new InputStreamReader(application.getInputStream())).readLine();
      if (answer != null) {
        return answer.equals("replaced");
      }
    } catch (IOException e) {
      // The application connects again after the end of this connection, and restarts now.
    }
    if (application != null) {
      application.close();
      application = null;
    }
    return false;
  }

  /** Prints the errors. It returns false if there are any. */
  private boolean print(DiagnosticCollector<JavaFileObject> found) {
    boolean none = true;
    for (Diagnostic<? extends JavaFileObject> problem : found.getDiagnostics()) {
      if (problem.getKind() == Diagnostic.Kind.ERROR) {
        String file = problem.getSource() == null ? ""
            : sources.relativize(Path.of(problem.getSource().toUri())).toString();
        String text = problem.getMessage(Locale.ENGLISH).replace('\n', ' ');
        System.out.printf("%s:%d: %s%n", file, problem.getLineNumber(), text);
        none = false;
      }
    }
    return none;
  }

  /** Deletes the classes of deleted sources, after all sources were compiled. Those of other compilers stay. */
  private void deleteOld() throws IOException {
    Files.createDirectories(classes);
    if (Stream.of("kotlin", "groovy", "scala").anyMatch(name -> Files.exists(sources.resolveSibling(name)))) {
      return;
    }
    try (Stream<Path> all = Files.walk(classes)) {
      for (Path old : all.filter(file -> file.toString().endsWith(".class")).toList()) {
        Path name = classes.relativize(old);
        if (!Files.exists(work.resolve(name)) && !isGenerated(name)) {
          Files.delete(old);
        }
      }
    }
  }

  /** Reports whether the source of a class was generated, for example from an OpenAPI document. */
  private boolean isGenerated(Path type) throws IOException {
    Path generated = classes.resolveSibling("generated-sources");
    if (!Files.exists(generated)) {
      return false;
    }
    String source = type.toString().replaceFirst("(\\$.*)?\\.class$", ".java");
    try (Stream<Path> files = Files.walk(generated)) {
      return files.anyMatch(file -> file.endsWith(source));
    }
  }

  /** Moves changed classes into the folder that the application reads. It returns their names in it. */
  private List<String> replaceClasses() throws IOException {
    List<String> moved = new ArrayList<>();
    try (Stream<Path> all = Files.walk(work)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        Path target = classes.resolve(work.relativize(file));
        Files.createDirectories(target.getParent());
        if (!Files.exists(target) || Files.mismatch(file, target) >= 0) {
          Files.move(file, target, StandardCopyOption.REPLACE_EXISTING);
          moved.add(work.relativize(file).toString().replace(File.separatorChar, '/'));
        }
      }
    }
    Collections.sort(moved);
    return moved;
  }

  private static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    Files.walkFileTree(folder, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        Files.delete(file);
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult postVisitDirectory(Path inner, IOException error) throws IOException {
        Files.delete(inner);
        return FileVisitResult.CONTINUE;
      }
    });
  }
}
