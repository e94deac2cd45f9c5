package io.jarnetes.tests.promises;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Writes a release's {@code api.jar}: the promised classes, and all of our types that their
 * signatures lead to, without code. Run it as {@code java ApiJar.java OUTPUT JAR...}.
 */
final class ApiJar {

    private static final String PROMISED =
            "io/jarnetes/((launcher|testing)/[^/]+|launcher/text/UserException)";
    private static final Pattern OURS = Pattern.compile("io/jarnetes/[\\w/$]+");
    private static final ClassFile FORMAT =
            ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
    private static final ClassTransform SIGNATURES =
            ClassTransform.dropping(part ->
                            (part instanceof MethodModel method && !isVisible(method.flags()))
                                    || (part instanceof FieldModel field
                                            && !isVisible(field.flags())))
                    .andThen(
                            ClassTransform.transformingMethods(
                                    MethodTransform.dropping(CodeModel.class::isInstance)));

    private final Map<String, ClassModel> all = new HashMap<>();
    private final Map<String, byte[]> chosen = new TreeMap<>();

    void main(String[] args) throws IOException {
        for (int i = 1; i < args.length; i++) {
            read(args[i]);
        }
        all.keySet().stream().filter(name -> name.matches(PROMISED)).forEach(this::choose);
        write(Path.of(args[0]), chosen);
    }

    /** Writes class files, which have names such as {@code io/jarnetes/Main}. */
    static void write(Path jar, Map<String, byte[]> classes) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (var each : classes.entrySet()) {
                out.putNextEntry(new ZipEntry(each.getKey() + ".class"));
                out.write(each.getValue());
            }
        }
    }

    private void read(String jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar)) {
            for (ZipEntry entry : zip.stream().toList()) {
                if (entry.getName().matches(OURS + "\\.class")) {
                    ClassModel type = FORMAT.parse(zip.getInputStream(entry).readAllBytes());
                    all.put(type.thisClass().asInternalName(), type);
                }
            }
        }
    }

    private void choose(String name) {
        ClassModel type = all.get(name);
        ClassModel outermost = all.get(name.replaceAll("\\$.*", ""));
        if (type == null
                || outermost == null
                || !isVisible(type.flags())
                || !isVisible(outermost.flags())
                || chosen.containsKey(name)) {
            return;
        }
        byte[] bytes = FORMAT.transformClass(type, SIGNATURES);
        chosen.put(name, bytes);
        ClassModel visible = FORMAT.parse(bytes);
        visible.superclass().ifPresent(parent -> choose(parent.asInternalName()));
        visible.interfaces().forEach(parent -> choose(parent.asInternalName()));
        visible.fields().forEach(field -> follow(field, field.fieldType().stringValue()));
        visible.methods().forEach(method -> follow(method, method.methodType().stringValue()));
    }

    private void follow(AttributedElement member, String descriptor) {
        String generic =
                member.findAttribute(Attributes.signature())
                        .map(found -> found.signature().stringValue())
                        .orElse(descriptor);
        OURS.matcher(generic).results().map(MatchResult::group).forEach(this::choose);
    }

    private static boolean isVisible(AccessFlags flags) {
        return flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED);
    }
}
