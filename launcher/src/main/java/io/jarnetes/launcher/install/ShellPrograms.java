package io.jarnetes.launcher.install;

import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Launchers that run this process's jar where it is, for a shell that has only Java and kubectl.
 */
public final class ShellPrograms {

    private static final String CMD =
            """
            @echo off
            setlocal DisableDelayedExpansion
            {variables}set JARNETES_COMMAND=jarnetes
            for %%J in ("%JARNETES_CLASSES%") do set "JARNETES_CLASSES=%%~sJ"
            "%JARNETES_JVM%\\bin\\java.exe" -jar "%JARNETES_CLASSES%" {command} %*
            """;

    /** For a process that runs from a class path, as in an IDE. */
    private static final String WITHOUT_JAR =
            """
            run_jar() { shift; exec "$java_home/bin/java" --enable-native-access=ALL-UNNAMED -cp "$jar" io.jarnetes.launcher.Launcher "$@"; }
            """;

    private ShellPrograms() {}

    public static void write(Path dir, List<String> programs) throws IOException {
        String javaHome = System.getProperty("java.home");
        String jar = new File(System.getProperty("java.class.path")).getAbsolutePath();
        String head =
                "#!/bin/sh\njar=%s\njava_home=%s\n%s"
                        .formatted(
                                Shell.quoted(jar),
                                Shell.quoted(javaHome),
                                new Scripts(Path.of(javaHome), System.out).functions());
        if (jar.contains(File.pathSeparator)) {
            head += WITHOUT_JAR;
        }
        Files.createDirectories(dir);
        for (String program : programs) {
            String command = program.equals("jarnetes") ? "" : program;
            // Windows gets these too, for Git Bash.
            save(dir.resolve(program), head + "run_jar %s %s \"$@\"\n".formatted(program, command));
            if (Platform.current().scriptShell() == UserShell.CMD) {
                save(Scripts.file(dir, program, UserShell.CMD), cmd(javaHome, jar, command));
            }
        }
    }

    private static String cmd(String javaHome, String jar, String command) {
        // cmd reads a script while it runs, so a reset must write the same text again.
        var variables = new TreeMap<>(Map.of("JARNETES_JVM", javaHome, "JARNETES_CLASSES", jar));
        return CMD.replace("{command}", command)
                .replace("{variables}", new ShellSyntax(UserShell.CMD).exports(variables))
                .replaceAll("\r?\n", "\r\n");
    }

    private static void save(Path file, String text) throws IOException {
        Scripts.replace(file, text.getBytes(StandardCharsets.UTF_8), true);
    }
}
