import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.ZipFile;

/**
 * Prepares a jar for its start-up caches.
 *
 * <p>Class files older than version 50 (Java 6) are raised to 52 (Java 8) and get stack maps. CDS
 * and the AOT cache skip older ones, and every class that extends one: that would be everything
 * that implements javax.inject.Provider. What the classes do stays the same.
 *
 * <p>The jar ends with a digest of its contents, as the comment of the zip file. By that the
 * launchers know which start-up caches belong to it (see {@code Caches}).
 *
 * <p>The jar also gets the commit of the checkout TOP, for {@code jarnetes version}.
 *
 * <p>Run by the source launcher after shading: {@code java PrepareClasses.java SHADED JAR TOP}. The
 * new jar replaces an older one atomically, because a control plane may be running from that: it
 * continues to read the old file, while overwriting the file would make it miss classes.
 */
final class PrepareClasses {

    private static final int OLDEST_CACHED = 50;
    private static final int JAVA_8 = 52;
    private static final String COMMIT = "/io/jarnetes/launcher/cli/commit.txt";

    private PrepareClasses() {}

    public static void main(String[] args)
            throws IOException, NoSuchAlgorithmException, InterruptedException {
        Path jar = Path.of(args[0]).toAbsolutePath();
        prepare(jar, Commit.of(Path.of(args[2])));
        appendDigest(jar);
        Path target = Path.of(args[1]);
        if (Files.exists(target) && Files.mismatch(jar, target) == -1) {
            // The caches stay, and a JVM may refuse them if the jar has another date.
            Files.delete(jar);
        } else {
            Files.move(jar, target, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static void appendDigest(Path jar) throws IOException, NoSuchAlgorithmException {
        byte[] bytes = Files.readAllBytes(jar);
        ByteBuffer zip = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        if (zip.getInt(bytes.length - ZipFile.ENDHDR) != ZipFile.ENDSIG) {
            throw new IllegalStateException(jar + " has a comment already");
        }
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
        byte[] comment =
                ("sha256:" + HexFormat.of().formatHex(digest)).getBytes(StandardCharsets.US_ASCII);
        // The end record's last field is the length of the comment.
        zip.putShort(bytes.length - Short.BYTES, (short) comment.length);
        Files.write(jar, bytes);
        Files.write(jar, comment, StandardOpenOption.APPEND);
    }

    private static void prepare(Path jar, Optional<String> commit) throws IOException {
        // Closing the file system replaces the jar, and Windows can't replace an open file. So the
        // loader is closed first.
        try (FileSystem files = FileSystems.newFileSystem(jar);
                URLClassLoader loader =
                        new URLClassLoader(new java.net.URL[] {jar.toUri().toURL()})) {
            if (commit.isPresent()) {
                Files.writeString(files.getPath(COMMIT), commit.get() + "\n");
            }
            ClassFile classFile =
                    ClassFile.of(
                            ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                            ClassFile.ClassHierarchyResolverOption.of(
                                    ClassHierarchyResolver.ofResourceParsing(loader)
                                            .orElse(ClassHierarchyResolver.defaultResolver())));
            Files.walkFileTree(
                    files.getPath("/"),
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                                throws IOException {
                            if (file.toString().endsWith(".class") && version(file) < OLDEST_CACHED) {
                                Files.write(file, raise(classFile, Files.readAllBytes(file)));
                            }
                            return FileVisitResult.CONTINUE;
                        }
                    });
        }
    }

    private static int version(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] head = in.readNBytes(8);
            return head.length < 8 ? JAVA_8 : (head[6] & 0xff) << 8 | head[7] & 0xff;
        }
    }

    private static byte[] raise(ClassFile classFile, byte[] bytes) {
        ClassModel model = classFile.parse(bytes);
        ClassTransform version =
                (builder, element) -> {
                    if (element instanceof ClassFileVersion) {
                        builder.withVersion(JAVA_8, 0);
                    } else {
                        builder.with(element);
                    }
                };
        // Copies method bodies as they are, without stack maps, unless they are rebuilt.
        ClassTransform rebuilt =
                ClassTransform.transformingMethodBodies((builder, element) -> builder.with(element));
        return classFile.transformClass(model, version.andThen(rebuilt));
    }
}
