package io.jarnetes.tests.support;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Command lines that run our programs as separate processes, up to the programs' arguments. */
public final class JavaCommand {

    private JavaCommand() {}

    /**
     * Runs the jar of the {@link Bundle} if there is one, and else a class that does the same.
     *
     * @param flags of the JVM
     * @param words select the jar's program
     */
    public static List<String> of(List<String> flags, String mainClass, String... words) {
        return Bundle.find()
                .map(bundle -> fromBundle(bundle, flags, words))
                .orElseGet(() -> fromClassPath(flags, mainClass));
    }

    /** Runs the jar of the {@link Bundle} if there is one, and else the one that Maven built. */
    public static List<String> ofJar(List<String> flags) {
        List<String> built = java(Path.of(System.getProperty("java.home")), flags);
        built.addAll(List.of("-jar", Checkout.path("launcher/target/jarnetes.jar").toString()));
        return Bundle.find().map(bundle -> fromBundle(bundle, flags)).orElse(built);
    }

    /** Runs a class of the tests' class path, with these flags of the JVM. */
    public static List<String> fromClassPath(List<String> flags, String mainClass) {
        List<String> command = java(Path.of(System.getProperty("java.home")), flags);
        command.add("--enable-native-access=ALL-UNNAMED");
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        return command;
    }

    private static List<String> fromBundle(Bundle bundle, List<String> flags, String... words) {
        List<String> command = java(bundle.folder().resolve("java"), flags);
        command.add("-XX:AOTCache=" + bundle.folder().resolve("jarnetes.aot"));
        // Like the launchers, hide the JVM's remarks about the cache.
        command.addAll(List.of("-Xlog:disable", "-Xlog:all=error,aot*=off:stderr"));
        // Most processes need only a small part of what the training has compiled.
        command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTReplayTraining"));
        // A kept bundle may come from another processor.
        command.addAll(List.of("-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching"));
        command.addAll(List.of("-jar", bundle.jar().toString()));
        command.addAll(List.of(words));
        return command;
    }

    private static List<String> java(Path home, List<String> flags) {
        List<String> command = new ArrayList<>();
        command.add(home.resolve("bin/java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(flags);
        return command;
    }
}
