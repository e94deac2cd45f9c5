package io.jarnetes.tests.promises;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.AnnotationDefaultAttribute;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javassist.CtClass;
import javassist.CtMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** japicmp compares each release's {@link ApiJar} with today's classes. */
class SignaturesTest {

    @TempDir Path dir;

    @ParameterizedTest
    @MethodSource("io.jarnetes.tests.promises.Releases#commits")
    void oldProgramsCompileAndLink(String commit) throws IOException {
        assertThat(breaks(commit, ClassTransform.ACCEPT_ALL)).isEmpty();
    }

    @Test
    void aMethodThatAReturnedTypeHasLostIsFound() throws IOException {
        ClassTransform change =
                ClassTransform.dropping(part ->
                        part instanceof MethodModel method
                                && method.methodName().equalsString("encryptionConfig"));
        assertThat(breaks("1963ac8", change)).contains("PkiDirectory", "encryptionConfig()");
    }

    @Test
    void aLibraryThatNeedsANewerJavaIsFound() throws IOException {
        ClassTransform change =
                ClassTransform.endHandler(
                        type -> type.with(ClassFileVersion.of(ClassFile.JAVA_21_VERSION, 0)));
        assertThat(breaks("eae72690", change)).contains("JarnetesCluster");
    }

    @Test
    void aSettingWithoutADefaultIsFound() throws IOException {
        ClassTransform change =
                ClassTransform.transformingMethods(
                        MethodTransform.dropping(AnnotationDefaultAttribute.class::isInstance));
        assertThat(breaks("eae72690", change)).contains("JarnetesTest");
    }

    /** japicmp's report on the incompatible classes, after a change to today's; empty if none. */
    private String breaks(String commit, ClassTransform change) throws IOException {
        Path released = Releases.FOLDER.resolve(commit).resolve("api.jar");
        List<JApiClass> classes =
                new ArrayList<>(
                        new JarArchiveComparator(new JarArchiveComparatorOptions())
                                .compare(
                                        new JApiCmpArchive(released.toFile(), commit),
                                        new JApiCmpArchive(
                                                today(released, change).toFile(), "today")));
        assertThat(classes).isNotEmpty();
        classes.removeIf(SignaturesTest::isCompatible);
        Options report = Options.newDefault();
        report.setOutputOnlyModifications(true);
        return classes.isEmpty() ? "" : new StdoutOutputGenerator(report, classes).generate();
    }

    private static boolean isCompatible(JApiClass type) {
        var format = type.getClassFileFormatVersion();
        return type.isBinaryCompatible()
                && isSourceCompatible(type)
                && format.getMajorVersionNew() <= format.getMajorVersionOld();
    }

    /** japicmp treats an annotation as an interface, and doesn't look at its default values. */
    private static boolean isSourceCompatible(JApiClass type) {
        if (type.getOldClass().filter(CtClass::isAnnotation).isEmpty()) {
            return type.isSourceCompatible();
        }
        return type.getMethods().stream()
                .allMatch(element ->
                        isRequired(element.getOldMethod()) || !isRequired(element.getNewMethod()));
    }

    private static boolean isRequired(Optional<CtMethod> element) {
        return element.isPresent() && element.get().getAttribute("AnnotationDefault") == null;
    }

    /** Packs the classes with the released names, whichever module has them now. */
    private Path today(Path released, ClassTransform change) throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        ClassFile format = ClassFile.of();
        try (ZipFile zip = new ZipFile(released.toFile())) {
            for (String name : zip.stream().map(ZipEntry::getName).toList()) {
                try (InputStream in = getClass().getResourceAsStream("/" + name)) {
                    if (in != null) {
                        classes.put(
                                name.replace(".class", ""),
                                format.transformClass(format.parse(in.readAllBytes()), change));
                    }
                }
            }
        }
        Path jar = dir.resolve("today.jar");
        ApiJar.write(jar, classes);
        return jar;
    }
}
