import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.net.URI;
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
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipFile;

/**
 * Rewrites the classes of a jar so that a program starts faster.
 *
 * <p>Class files older than version 50 (Java 6) are raised to 52 (Java 8) and get stack maps. CDS
 * and the AOT cache skip older ones, and every class that extends one: that would be all of
 * picocli, and everything that implements javax.inject.Provider.
 *
 * <p>When it starts, Protobuf checks whether it runs on Android, and each generated class checks
 * whether the Protobuf library is as new as its compiler. Both answers are known here, and finding
 * them costs a call of etcdctl 25 ms, because the whole jar is searched for Android's classes.
 *
 * <p>Before the first handshake with the JDK's engine, Netty tries whether it may wrap trust managers,
 * which only a JVM in FIPS mode refuses. For that it encrypts and decrypts a key, which costs the
 * first call of kubectl a tenth of a second.
 *
 * <p>The jar ends with a digest of its contents, as the comment of the zip file. By that the
 * launchers know which start-up caches belong to it (see {@code hack/lib/flags}).
 *
 * <p>Run by the source launcher after shading: {@code java PrepareClasses.java SHADED JAR}. The new
 * jar replaces an older one atomically, because a control plane may be running from that: it
 * continues to read the old file, while overwriting the file would make it miss classes.
 */
final class PrepareClasses {

    private static final int OLDEST_CACHED = 50;
    private static final int JAVA_8 = 52;

    /** Methods whose bodies are removed, by class. Those that return something return null. */
    private static final Map<String, Set<String>> NEEDLESS =
            Map.of(
                    "/com/google/protobuf/Android.class", Set.of("getClassForName"),
                    "/com/google/protobuf/RuntimeVersion.class",
                            Set.of("<clinit>", "validateProtobufGencodeVersion"),
                    "/io/netty/handler/ssl/JdkSslServerContext.class",
                            Set.of("checkIfWrappingTrustManagerIsSupported"));

    private PrepareClasses() {}

    public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
        Path jar = Path.of(args[0]).toAbsolutePath();
        prepare(jar);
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

    private static void prepare(Path jar) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(new java.net.URL[] {jar.toUri().toURL()});
                FileSystem files =
                        FileSystems.newFileSystem(URI.create("jar:" + jar.toUri()), Map.of())) {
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
                            Set<String> needless = NEEDLESS.get(file.toString());
                            if (needless != null) {
                                Files.write(file, empty(Files.readAllBytes(file), needless));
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

    private static byte[] empty(byte[] bytes, Set<String> methods) {
        ClassFile classFile = ClassFile.of();
        ClassModel model = classFile.parse(bytes);
        Set<String> found = new HashSet<>(methods);
        byte[] emptied =
                classFile.transformClass(
                        model,
                        (builder, element) -> {
                            if (element instanceof MethodModel method
                                    && methods.contains(method.methodName().stringValue())) {
                                found.remove(method.methodName().stringValue());
                                builder.withMethodBody(
                                        method.methodName(),
                                        method.methodType(),
                                        method.flags().flagsMask(),
                                        code -> {
                                            if (method.methodTypeSymbol().returnType().isPrimitive()) {
                                                code.return_();
                                            } else {
                                                code.aconst_null().areturn();
                                            }
                                        });
                            } else {
                                builder.with(element);
                            }
                        });
        if (!found.isEmpty()) {
            throw new IllegalStateException(model.thisClass().name() + " has no " + found);
        }
        return emptied;
    }
}
