package example.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The programs that docs/dev/EMBEDDING.md showed at the last release compile and pass against today's libraries. They come from the
 * history, because today's examples change together with the libraries. {@code ./dev test api} runs this test.
 */
@Tag("long")
class ReleasedProgramsTest {

    private static final String RELEASE = "f10367e5";

    @TempDir
    private Path folder = Path.of(".");

    @Test
    void theyCompileAndPass() throws IOException, InterruptedException {
        run(Path.of("../.."), "git", "archive", "-o", folder + "/src.tar", RELEASE + ":examples/embedding", "src");
        run(folder, "tar", "-xf", "src.tar");

        takeUpgradeStep();
        compile();

        assertThat(java(Tests.class.getName(), "example.embedding.FailoverTest", "example.embedding.SimulationTest"))
                .contains("aKilledPrimaryIsReplacedAndNoWriteIsLost passed")
                .contains("aClusterIsFormedAndADeadReplicaReplaced passed");
        assertThat(java("example.embedding.Logging")).contains("{\"message\":\"order stored\",\"items\":3}");
    }

    /** docs/dev/EMBEDDING.md tells those who implement KubernetesPort to add these methods. */
    private void takeUpgradeStep() throws IOException {
        Path port = folder.resolve("src/main/java/example/embedding/MemoryKubernetes.java");
        Files.writeString(port, Files.readString(port).replaceFirst("}\\s*$", """
                public boolean refresh(ClusterDeclaration cluster) { return true; }
                public ActionResult markIfUnchanged(ClusterDeclaration owner, KubernetesAction.MarkPod mark, String version) {
                    return execute(owner, List.of(mark)).getFirst();
                }
                }
                """));
    }

    private void compile() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath(), "-d", classes()));
        try (Stream<Path> files = Files.walk(folder.resolve("src"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the exit status of the compiler, whose errors are above")
                .isZero();
    }

    private String classes() {
        return folder.resolve("classes").toString();
    }

    /** The released classes come first, so they hide today's examples. */
    private String classPath() {
        return classes() + File.pathSeparator + System.getProperty("java.class.path");
    }

    private String java(String... arguments) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Stream<String> start = Stream.of(java, "-XX:TieredStopAtLevel=1", "-cp", classPath());
        return run(folder, Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
    }

    private String run(Path directory, String... command) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES))
                    .as(command[0] + " ends")
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        String printed = Files.readString(output);
        assertThat(process.exitValue())
                .as("%s printed: %s", command[0], printed)
                .isZero();
        return printed;
    }

    /** Runs the tests of the named classes. They need a process of their own, in whose folder they find their manifest. */
    static final class Tests {
        private Tests() {}

        public static void main(String[] classes) throws ReflectiveOperationException {
            for (String name : classes) {
                Constructor<?> constructor = Class.forName(name).getDeclaredConstructor();
                for (Method method : constructor.getDeclaringClass().getDeclaredMethods()) {
                    if (method.isAnnotationPresent(Test.class)) {
                        method.invoke(constructor.newInstance());
                        System.out.println(method.getName() + " passed");
                    }
                }
            }
        }
    }
}
