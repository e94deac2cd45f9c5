package io.jarnetes.launcher.install;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.up.Detached;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Writes all launchers: those of an installation, of a checkout and of a package. */
final class Scripts {

    static final String MARK = "Written by `jarnetes launchers`.";

    /** Our own name, and those of the programs of upstream that the jar replaces. */
    static final List<String> PROGRAMS =
            List.of(
                    "jarnetes",
                    "etcd",
                    "etcdctl",
                    "etcdutl",
                    "kube-apiserver",
                    "kube-controller-manager",
                    "kube-scheduler");

    static final int MAX_LAUNCHER_BYTES = 64 << 10;
    private static final String INSTALLED = "-D" + Installation.PROPERTY + "=true";

    /** A package can be moved, and linked to. The usual call needs no process to find it. */
    private static final String PACKAGE =
            """
            #!/bin/bash
            home=${0%/*/*}
            [ "${0#/}" != "$0" ] && [ ! -L "$0" ] && [ -f "$home/jarnetes.jar" ] ||
              home=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
            java_home=$home/java jar=$home/jarnetes.jar
            """;

    /** Messages show commands as the user would type them. */
    private static final String RUN_JARNETES =
            """
            called=$0
            [ "$(command -v jarnetes)" != "$0" ] || called=jarnetes
            [ $# -gt 0 ] || set -- --help
            run_jar "$called" "$@"
            """;

    /**
     * java.exe can't open a jar whose path the code page lacks, so it gets the short name. cmd
     * can't search the user's options safely, so any of them switch the tuning off. Another version
     * of Java than the measured one gets the flags that its {@link Trial} has recorded.
     */
    private static final String CMD =
            """
            @echo off
            rem {mark}
            setlocal DisableDelayedExpansion
            set "JARNETES_LIB=%~sdp0{lib}"
            {home}\
            set JARNETES_VERSION=unknown
            set JARNETES_VENDOR=
            set JARNETES_BUILD=
            if exist "%JARNETES_JVM%\\release" for /f "usebackq tokens=1,2 delims==" %%A in ("%JARNETES_JVM%\\release") do (
              if "%%A"=="JAVA_VERSION" set "JARNETES_VERSION=%%~B"
              if "%%A"=="IMPLEMENTOR" set "JARNETES_VENDOR=%%~B"
              if "%%A"=="JAVA_RUNTIME_VERSION" set "JARNETES_BUILD=%%~B"
            )
            for %%V in ({variables}) do if defined %%V set JARNETES_VERSION=unknown
            set "JARNETES_JVM=%JARNETES_JVM%\\bin\\java.exe"
            if not exist "%JARNETES_JVM%" set JARNETES_VERSION=unknown
            if not exist "%JARNETES_JVM%" set "JARNETES_JVM=%JAVA_HOME%\\bin\\java.exe"
            if not exist "%JARNETES_JVM%" set "JARNETES_JVM=java"
            set "JARNETES_WORD=_{word}"
            {rules}\
            set "JARNETES_WITH_CACHE={with_cache}"
            set "JARNETES_STEM=%JARNETES_LIB%\\jarnetes"
            if "%JARNETES_VERSION:~0,2%"=="{version}" goto cache
            set "JARNETES_STEM=%JARNETES_STEM%-jdk%JARNETES_VERSION:~0,2%"
            set JARNETES_FLAGS=
            if not exist "%JARNETES_STEM%.flags" goto run
            for /f "usebackq tokens=1,* delims==" %%A in ("%JARNETES_STEM%.flags") do (
              if "%%A"=="jvm" set "JARNETES_TRIED=%%B"
              if "%%A"=="with_cache" set "JARNETES_WITH_CACHE=%%B"
              if "%%A"=="%JARNETES_LIST%" set "JARNETES_FLAGS=%%B"
            )
            if "%JARNETES_TRIED%"=="%JARNETES_VENDOR%/%JARNETES_VERSION%/%JARNETES_BUILD%" goto cache
            set JARNETES_FLAGS=
            goto run
            :cache
            if not exist "%JARNETES_STEM%%JARNETES_CACHE%" set JARNETES_CACHE=.aot
            if exist "%JARNETES_STEM%%JARNETES_CACHE%" set JARNETES_FLAGS=%JARNETES_FLAGS% "-XX:AOTCache=%JARNETES_STEM%%JARNETES_CACHE%" %JARNETES_WITH_CACHE%
            :run
            "%JARNETES_JVM%" %JARNETES_FLAGS% {installed} -jar "%JARNETES_LIB%\\jarnetes.jar" {command}%*
            """;

    private final JvmFlags flags = new JvmFlags();
    private final Jvm jvm;
    private final PrintStream out;

    Scripts(Path javaHome, PrintStream out) throws IOException {
        this.jvm = Jvm.at(javaHome);
        this.out = out;
    }

    /** Takes {@code DIR} for a package, and {@code DIR TOP BASH JAVA_HOME} for a checkout. */
    public static void main(String[] args) {
        Path dir = Path.of(args[0]).toAbsolutePath().normalize();
        try {
            Scripts scripts = new Scripts(Path.of(System.getProperty("java.home")), System.out);
            // A checkout's launchers read its files at each start, so that they follow its changes.
            String head =
                    args.length == 1
                            ? PACKAGE + scripts.functions()
                            : "#!%s\ntop=%s\n[ ! -x %s/bin/java ] || JAVA_HOME=%3$s\n. \"$top/hack/lib/flags\" || exit\n"
                                    .formatted(
                                            args[2], Shell.quoted(args[1]), Shell.quoted(args[3]));
            for (String program : PROGRAMS) {
                scripts.setAsideIfForeign(dir.resolve(program));
            }
            Path jar = Path.of(System.getProperty("java.class.path"));
            scripts.write(dir, UserShell.SH, program -> sh(head, program, jar));
        } catch (IOException e) {
            System.err.println("jarnetes: can't install in " + dir + ": " + Sentence.of(e));
            System.exit(1);
        }
    }

    /** Scripts rely on hack/install to replace upstream's programs, which must not be lost. */
    private void setAsideIfForeign(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return;
        }
        if (Files.size(file) < MAX_LAUNCHER_BYTES) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (text.contains("run_jar") || text.contains(MARK)) {
                return;
            }
        }
        Path kept = Path.of(file + ".old");
        for (int i = 2; Files.exists(kept, LinkOption.NOFOLLOW_LINKS); i++) {
            kept = Path.of(file + ".old" + i);
        }
        out.println(file + " was another program, which is now " + Files.move(file, kept));
    }

    static Path file(Path dir, String program, UserShell shell) {
        return dir.resolve(shell == UserShell.CMD ? program + ".cmd" : program);
    }

    void write(Installation installation, UserShell shell) throws IOException {
        String head =
                "#!/bin/sh\n# %s\njar=%s\njava_home=%s\njvm_property=%s\n%s"
                        .formatted(
                                MARK,
                                Shell.quoted(installation.jar().toString()),
                                Shell.quoted(jvm.home().toString()),
                                INSTALLED,
                                functions());
        write(
                installation.folder(),
                shell,
                program ->
                        shell == UserShell.CMD
                                ? cmd(installation, program)
                                : sh(head, program, installation.jar()));
    }

    private void write(Path dir, UserShell shell, UnaryOperator<String> text) throws IOException {
        Files.createDirectories(dir);
        for (String program : PROGRAMS) {
            replace(
                    file(dir, program, shell),
                    text.apply(program).getBytes(StandardCharsets.UTF_8),
                    true);
        }
        out.println("installed in " + dir + ": " + String.join(" ", PROGRAMS));
        if (jvm.tuning() == Jvm.Tuning.NEVER) {
            out.println(flags.untunedNote());
        }
    }

    /** The old file may be in use, so it is replaced instead of changed, and only if it differs. */
    static void replace(Path file, byte[] bytes, boolean executable) throws IOException {
        if (Files.isRegularFile(file)
                && (!executable || Files.isExecutable(file))
                && Files.size(file) == bytes.length
                && Arrays.equals(Files.readAllBytes(file), bytes)) {
            return;
        }
        Path part = Path.of(file + "." + ProcessHandle.current().pid() + ".part");
        try {
            Files.write(part, bytes);
            if (executable
                    && !(part.toFile().setExecutable(true, false)
                            && part.toFile().setReadable(true, false))) {
                throw new IOException(file + " can't be made executable");
            }
            Platform.current().rename(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** {@code launch.sh} with the lists that it needs. */
    String functions() throws IOException {
        StringBuilder text = new StringBuilder();
        flags.forEach((name, line) -> text.append("jvm_" + name + "=" + Shell.quoted(line) + "\n"));
        return text + String.join("\n", JvmFlags.resource("launch.sh")) + "\n";
    }

    private static String sh(String head, String program, Path jar) {
        return head
                + SavedHelp.lines(program, jar)
                + (program.equals("jarnetes")
                        ? RUN_JARNETES
                        : "run_jar %1$s %1$s \"$@\"\n".formatted(program));
    }

    private String cmd(Installation installation, String program) {
        boolean named = !program.equals("jarnetes");
        Map<String, String> home = Map.of("JARNETES_JVM", jvm.home().toString());
        String measured = jvm.tuning() == Jvm.Tuning.NEVER ? "none" : flags.line("version");
        return CMD.replace("{mark}", MARK)
                .replace("{lib}", Installation.LIB + "\\" + installation.home().getFileName())
                .replace("{variables}", String.join(" ", Detached.OPTION_VARIABLES))
                .replace("{version}", measured)
                .replace("{word}", named ? program : "%~1")
                .replace("{rules}", cmdRules())
                .replace("{with_cache}", flags.line("with_cache"))
                .replace("{installed}", INSTALLED)
                .replace("{command}", named ? program + " " : "")
                .replace("{home}", new ShellSyntax(UserShell.CMD).exports(home))
                .replaceAll("\r?\n", "\r\n");
    }

    private String cmdRules() {
        StringBuilder lines = new StringBuilder();
        for (JvmFlags.Rule rule : flags.rules().reversed()) {
            String word = "_" + rule.command();
            String part = rule.isPrefix() ? ":~0," + word.length() : "";
            String set = "if \"%JARNETES_WORD" + part + "%\"==\"" + word + "\" set \"JARNETES_";
            // cmd can't search the arguments for TLS either, so etcdctl always gets that cache.
            String cache = Caches.ending(rule.list().replace("etcdctl", "etcdctl-tls"));
            lines.append(set + "FLAGS=" + flags.line(rule.list()) + "\"\n");
            lines.append(set + "LIST=" + rule.list() + "\"\n");
            lines.append(set + "CACHE=" + cache + "\"\n");
        }
        return lines.toString();
    }
}
