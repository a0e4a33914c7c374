import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Prints the folder of the Maven for mvnw, which it downloads the first time. It is in Java, so that neither curl nor unzip is needed. */
final class FetchMaven {
    private static final String VERSION = "3.10.3";
    private static final String SHA_256 = "2de8fb0ea3128cf57d070602a2aa05821647943e1e09bd36f29eb1f7b2bd935d";
    private static final String NAME = "apache-maven-" + VERSION;
    private static final int LIMIT_MILLIS = 60_000;

    private FetchMaven() {}

    public static void main(String[] args) throws NoSuchAlgorithmException {
        Path home = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")));
        Path maven = home.resolve(".m2/wrapper/" + NAME);
        try {
            if (!Files.isDirectory(maven)) {
                unpack(download(), maven);
            }
        } catch (IOException | IllegalArgumentException e) {
            System.err.println("mvnw: Maven could not be downloaded (" + e + "); check MVNW_REPOURL");
            System.exit(1);
        }
        System.out.println(maven);
    }

    private static byte[] download() throws IOException, NoSuchAlgorithmException {
        String repository = System.getenv().getOrDefault("MVNW_REPOURL", "").replaceFirst("/+$", "");
        if (repository.isBlank()) {
            System.err.println(
                    "mvnw: there is no mvn on the PATH; install Maven 3.10 or newer, or set MVNW_REPOURL to the URL of"
                            + " Maven Central or of your mirror, from which this script then downloads Maven");
            System.exit(1);
        }
        System.err.println("mvnw: downloading Maven " + VERSION);
        URLConnection connection = URI.create(
                        repository + "/org/apache/maven/apache-maven/" + VERSION + "/" + NAME + "-bin.zip")
                .toURL()
                .openConnection();
        connection.setConnectTimeout(LIMIT_MILLIS);
        connection.setReadTimeout(LIMIT_MILLIS);
        try (InputStream in = connection.getInputStream()) {
            byte[] zip = in.readAllBytes();
            String sum = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(zip));
            if (!sum.equals(SHA_256)) {
                throw new IOException("its SHA-256 is " + sum + ", allowed is " + SHA_256);
            }
            return zip;
        }
    }

    /** The folder gets its name only when it is complete, so an interrupted run leaves no half Maven behind. */
    private static void unpack(byte[] zip, Path maven) throws IOException {
        Path work = Files.createTempDirectory(Files.createDirectories(maven.getParent()), "unpacking");
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path file = work.resolve(entry.getName().substring(NAME.length() + 1));
                if (!entry.isDirectory()) {
                    Files.createDirectories(file.getParent());
                    Files.copy(in, file);
                }
            }
        }
        if (!work.toFile().renameTo(maven.toFile()) && !Files.isDirectory(maven)) {
            throw new IOException(work + " can't be renamed to " + maven);
        }
    }
}
