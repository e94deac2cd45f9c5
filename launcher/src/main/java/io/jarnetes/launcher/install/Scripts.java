package io.jarnetes.launcher.install;

import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The text of the launchers, for sh or for cmd. */
public final class Scripts {

    public static final String MARK = "Written by `jarnetes launchers`.";

    /** A command and its array of flags; the last one that matches counts. */
    private record Choice(String command, String array) {}

    private static final List<Choice> CHOICES =
            List.of(
                    new Choice("*", "cli_flags"),
                    new Choice("-*", "server_flags"),
                    new Choice("up", "server_flags"),
                    new Choice("node", "server_flags"),
                    new Choice("open", "server_flags"),
                    new Choice("kube-*", "server_flags"),
                    new Choice("kube-apiserver", "apiserver_flags"),
                    new Choice("etcd", "etcd_flags"),
                    new Choice("etcdctl", "etcdctl_flags"));

    /** An older Java must get as far as the jar's own sentence about it. */
    private static final String ALWAYS =
            "-XX:+IgnoreUnrecognizedVMOptions -D" + Installation.PROPERTY + "=true";

    private static final String SH =
            """
            #!/bin/sh
            # %s
            lib=%s
            jvm=%s
            [ -x "$jvm" ] || jvm=${JAVA_HOME:+$JAVA_HOME/bin/}java
            # The JVM decodes file names by the locale. Commands that etcdctl runs get the caller's.
            case ${LC_ALL:-${LC_CTYPE:-${LANG-}}} in
              *[Uu][Tt][Ff]*) ;;
              *) { export JARNETES_CALLERS_LC_ALL="${LC_ALL+=$LC_ALL}" LC_ALL=C.UTF-8; } 2> /dev/null ;;
            esac
            set -- %s"$@"
            case ${1-} in
            %sesac
            [ ! -f "$lib/jarnetes.aot" ] || set -- "-XX:AOTCache=$lib/jarnetes.aot" %s "$@"
            exec "$jvm" %s "$@"
            """;

    /** java.exe can't open a jar whose path the code page lacks, so it gets the short name. */
    private static final String CMD =
            """
            @echo off
            rem %s
            setlocal DisableDelayedExpansion
            set "JARNETES_LIB=%%~sdp0%s"
            %s\
            if not exist "%%JARNETES_JVM%%" set "JARNETES_JVM=%%JAVA_HOME%%\\bin\\java.exe"
            if not exist "%%JARNETES_JVM%%" set "JARNETES_JVM=java"
            set "JARNETES_WORD=_%s"
            %s\
            set JARNETES_CACHE=
            if exist "%%JARNETES_LIB%%\\jarnetes.aot" set JARNETES_CACHE="-XX:AOTCache=%%JARNETES_LIB%%\\jarnetes.aot" %s
            "%%JARNETES_JVM%%" %s %%JARNETES_FLAGS%% %%JARNETES_CACHE%% -jar "%%JARNETES_LIB%%\\jarnetes.jar" %s%%*
            """;

    private final JvmFlags flags = new JvmFlags();
    private final Installation installation;
    private final Path javaHome;

    public Scripts(Installation installation, Path javaHome) throws IOException {
        this.installation = installation;
        this.javaHome = javaHome;
    }

    public static String extension(UserShell shell) {
        return shell == UserShell.CMD ? ".cmd" : "";
    }

    public List<String> programs() {
        List<String> programs = new ArrayList<>(List.of("jarnetes"));
        programs.addAll(flags.get("programs"));
        return programs;
    }

    public String text(String program, UserShell shell) {
        String command = program.equals("jarnetes") ? "" : program;
        return shell == UserShell.CMD ? cmd(command) : sh(command);
    }

    private String sh(String command) {
        StringBuilder cases = new StringBuilder();
        for (Choice choice : CHOICES.reversed()) {
            cases.append(
                    "  %s) set -- %s -jar \"$lib/jarnetes.jar\" \"$@\" ;;\n"
                            .formatted(choice.command(), Shell.line(flags.get(choice.array()))));
        }
        return SH.formatted(
                MARK,
                Shell.quoted(installation.home().toString()),
                Shell.quoted(javaHome.resolve("bin/java").toString()),
                command.isEmpty() ? "" : command + " ",
                cases,
                Shell.line(flags.get("cache_flags")),
                ALWAYS);
    }

    private String cmd(String command) {
        StringBuilder cases = new StringBuilder();
        for (Choice choice : CHOICES) {
            String word = "_" + choice.command().replace("*", "");
            String part = choice.command().endsWith("*") ? ":~0," + word.length() : "";
            cases.append("if \"%JARNETES_WORD" + part + "%\"==\"" + word + "\" ")
                    .append(
                            "set \"JARNETES_FLAGS="
                                    + String.join(" ", flags.get(choice.array()))
                                    + "\"\n");
        }
        Map<String, String> java = Map.of("JARNETES_JVM", javaHome + "\\bin\\java.exe");
        return CMD.formatted(
                        MARK,
                        Installation.LIB + "\\" + installation.home().getFileName(),
                        new ShellSyntax(UserShell.CMD).exports(java),
                        command.isEmpty() ? "%~1" : command,
                        cases,
                        String.join(" ", flags.get("cache_flags")),
                        ALWAYS,
                        command.isEmpty() ? "" : command + " ")
                .replaceAll("\r?\n", "\r\n");
    }
}
