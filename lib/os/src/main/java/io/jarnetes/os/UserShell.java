package io.jarnetes.os;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The families of shells for which we print commands. */
public enum UserShell {
    SH("sh", "bash", "zsh", "dash", "ksh"),
    FISH("fish"),
    POWERSHELL("powershell", "pwsh"),
    CMD("cmd");

    private final List<String> programs;

    UserShell(String... programs) {
        this.programs = List.of(programs);
    }

    /**
     * @param program the name or the path of a shell
     */
    public static Optional<UserShell> named(String program) {
        String name = program.toLowerCase(Locale.ROOT).replaceAll(".*[/\\\\]|\\.exe$", "");
        return Stream.of(values()).filter(shell -> shell.programs.contains(name)).findFirst();
    }

    /** The shells among this process's nearest ancestors, beginning with its parent. */
    static List<UserShell> ofCallers(int count) {
        return Stream.iterate(
                        ProcessHandle.current().parent(),
                        Optional::isPresent,
                        process -> process.flatMap(ProcessHandle::parent))
                .limit(count)
                .flatMap(Optional::stream)
                .flatMap(process -> process.info().command().flatMap(UserShell::named).stream())
                .toList();
    }
}
