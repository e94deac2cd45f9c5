package io.jarnetes.cluster.text;

import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes commands for a shell, so that users' paths stay text in it. */
public record ShellSyntax(UserShell shell) {

    private static final Pattern PLAIN_IN_FISH = Pattern.compile("[\\w./:=,+-]+");

    /** PowerShell splits a word that begins with a dash at a dot or a colon. */
    private static final Pattern PLAIN_ON_WINDOWS =
            Pattern.compile("(?!-)[\\w./\\\\:-]+|-[\\w=-]+");

    private static final Pattern BEYOND_ASCII = Pattern.compile("[^ -~]");

    /** The syntax of the shell from which this process was started. */
    public static ShellSyntax current() {
        return new ShellSyntax(Platform.current().shell());
    }

    /** One word of a command that is typed or pasted. */
    public String quoted(String word) {
        return switch (shell) {
            case SH -> Shell.quoted(word);
            case FISH ->
                    PLAIN_IN_FISH.matcher(word).matches()
                            ? word
                            : "'" + word.replace("\\", "\\\\").replace("'", "\\'") + "'";
            case POWERSHELL -> PLAIN_ON_WINDOWS.matcher(word).matches() ? word : literal(word);
            // Nothing escapes a percent sign within quotes.
            case CMD ->
                    PLAIN_ON_WINDOWS.matcher(word).matches()
                            ? word
                            : '"' + word.replace("\"", "\"\"").replace("%", "\"^%\"") + '"';
        };
    }

    public String quoted(Path path) {
        return quoted(path.toString());
    }

    public String line(List<String> words) {
        return words.stream().map(this::quoted).collect(Collectors.joining(" "));
    }

    /** The beginning of a command that runs this file. */
    public String run(Path program) {
        return (shell == UserShell.POWERSHELL ? "& " : "") + quoted(program);
    }

    /** The command that prints a file. */
    public String print(Path file) {
        return switch (shell) {
            case SH, FISH -> "cat " + quoted(file);
            case POWERSHELL -> "Get-Content -LiteralPath " + quoted(file);
            case CMD -> "type " + quoted(file);
        };
    }

    /** The command that deletes a directory with everything in it. */
    public String remove(Path directory) {
        return switch (shell) {
            case SH, FISH -> "rm -r " + quoted(directory);
            case POWERSHELL -> "Remove-Item -Recurse -LiteralPath " + quoted(directory);
            // Without /q, the next pasted line would answer the confirmation prompt.
            case CMD -> "rmdir /s /q " + quoted(directory);
        };
    }

    /** The command that copies a file over another. */
    public String copy(Path from, Path to) {
        String paths = quoted(from) + " " + quoted(to);
        return switch (shell) {
            case SH, FISH -> "cp " + paths;
            case POWERSHELL -> "Copy-Item -LiteralPath " + paths;
            case CMD -> "copy /y " + paths;
        };
    }

    /** The command that gives a file or directory another path. */
    public String move(Path from, Path to) {
        String paths = quoted(from) + " " + quoted(to);
        return switch (shell) {
            case SH, FISH -> "mv " + paths;
            case POWERSHELL -> "Move-Item -LiteralPath " + paths;
            case CMD -> "move " + paths;
        };
    }

    /**
     * Runs the next command only if the first has succeeded. It is one line, because a shell goes
     * on with pasted lines after an error.
     */
    public String andThen(String first, String next) {
        return shell == UserShell.POWERSHELL
                ? "%s; if ($?) { %s }".formatted(first, next)
                : first + " && " + next;
    }

    /** Like {@link #andThen}, for a program whose output is appended to a file. */
    public String appendThen(String program, Path file, String next) {
        return switch (shell) {
            case SH, FISH, CMD -> andThen(program + " >> " + quoted(file), next);
            // Windows PowerShell has no &&, and its >> takes the path for a pattern.
            case POWERSHELL ->
                    "[Console]::OutputEncoding = [Text.UTF8Encoding]::new(); %s | Add-Content -Encoding UTF8 -LiteralPath %s; if ($? -and $LASTEXITCODE -eq 0) { %s }"
                            .formatted(program, quoted(file), next);
        };
    }

    /**
     * Saves a program's output in a new file that only its owner can read. On Windows, the file
     * inherits that from its folder, which must be private.
     */
    public String savePrivately(String program, Path file) {
        String save = program + " > " + quoted(file);
        return switch (shell) {
            case SH -> "(umask 077 && " + save + ")";
            // fish has no subshells, and the user's own umask must stay.
            case FISH -> "fish -c " + quoted("umask 077; " + save);
            case POWERSHELL, CMD -> save;
        };
    }

    /** The command that runs the {@link #exports} which another command prints. */
    public String evaluate(String command) {
        return switch (shell) {
            case SH -> "eval \"$(" + command + ")\"";
            case FISH -> command + " | source";
            case POWERSHELL -> command + " | Invoke-Expression";
            // Without call, a batch file would end after this line.
            case CMD ->
                    command
                            + " > \"%TEMP%\\jarnetes-env.cmd\" && call \"%TEMP%\\jarnetes-env.cmd\"";
        };
    }

    /** A script that sets environment variables; for cmd, that is a batch file. */
    public String exports(Map<String, String> variables) {
        StringBuilder text = new StringBuilder();
        variables.forEach((name, value) -> text.append(export(name, value)));
        if (shell != UserShell.CMD || variables.values().stream().allMatch(ShellSyntax::isAscii)) {
            return text.toString();
        }
        // cmd decodes each line with the console's code page. chcp would consume standard input.
        return "for /f \"tokens=2 delims=:.\" %%p in ('chcp ^<nul') do set \"JARNETES_CP=%%p\"\r\n"
                + "chcp 65001 <nul >nul\r\n"
                + text
                + "chcp %JARNETES_CP% <nul >nul\r\n"
                + "set \"JARNETES_CP=\"\r\n";
    }

    private String export(String name, String value) {
        return switch (shell) {
            case SH -> "export " + name + "=" + quoted(value) + "\n";
            case FISH -> "set -gx " + name + " " + quoted(value) + "\n";
            case POWERSHELL -> "$env:" + name + " = " + asciiExpression(value) + "\n";
            case CMD -> "set \"" + name + "=" + value.replace("%", "%%") + "\"\r\n";
        };
    }

    /** A line of a script that removes an environment variable. */
    public String unset(String name) {
        return switch (shell) {
            case SH -> "unset " + name + "\n";
            case FISH -> "set -e -g " + name + "\n";
            case POWERSHELL -> "$env:" + name + " = $null\n";
            case CMD -> export(name, "");
        };
    }

    /**
     * A line of a script that puts a folder first on the PATH.
     *
     * @param below the folder, relative to the one in the variable; it must need no quotes
     */
    public String prependToPath(String variable, Path below) {
        String line =
                switch (shell) {
                    case SH ->
                            // Git Bash needs a path without the colon of the drive.
                            Platform.current().scriptShell() == UserShell.CMD
                                    ? "PATH=$(cygpath \"$%s/%s\"):$PATH\n"
                                    : "PATH=$%s/%s:$PATH; export PATH\n";
                    case FISH -> "set -gx PATH $%s/%s $PATH\n";
                    case POWERSHELL ->
                            "$env:PATH = \"$env:%s/%s\" + [IO.Path]::PathSeparator + $env:PATH\n";
                    case CMD -> "set \"PATH=%%%s%%\\%s;%%PATH%%\"\r\n";
                };
        return line.formatted(variable, below);
    }

    private static boolean isAscii(String text) {
        return !BEYOND_ASCII.matcher(text).find();
    }

    /** PowerShell also takes typographic quotes for quotes. */
    private static String literal(String text) {
        return "'" + text.replaceAll("['\u2018-\u201b]", "$0$0") + "'";
    }

    /** PowerShell decodes a program's output with the console's code page, and so needs ASCII. */
    private static String asciiExpression(String text) {
        StringBuilder code = new StringBuilder("'");
        for (char each : text.replace("'", "''").toCharArray()) {
            if (each >= ' ' && each <= '~') {
                code.append(each);
            } else {
                code.append("' + [char]0x").append(Integer.toHexString(each)).append(" + '");
            }
        }
        return code.append('\'').toString().replace(" + '' + [char]", " + [char]");
    }
}
