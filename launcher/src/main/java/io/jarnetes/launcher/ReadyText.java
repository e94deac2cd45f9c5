package io.jarnetes.launcher;

import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.text.Shell;
import java.nio.file.Path;

/** What {@code up} prints when everything is ready: what to do next, from any folder. */
final class ReadyText {

    private static final String BOLD = "\u001b[1m";
    private static final String PLAIN = "\u001b[0m";

    private ReadyText() {}

    /**
     * @param dir the data directory, absolute
     * @param console a whole line, or nothing
     * @param highlighted whether to print the commands in bold
     */
    static String of(Path dir, String console, boolean highlighted) {
        String text =
                """
                In another shell:

                  <. %s>
                  <kubectl get nodes>
                  <etcdctl get /registry --prefix --keys-only>

                Ctrl-C stops everything; the next start brings it back as it was.
                %sLogs:        %s
                Start over:  stop, then rm -r %s
                """;
        return text.replace("<", highlighted ? BOLD : "")
                .replace(">", highlighted ? PLAIN : "")
                .formatted(
                        quoted(DataDirectory.envFile(dir)),
                        console,
                        quoted(DataDirectory.logs(dir)),
                        quoted(dir));
    }

    private static String quoted(Path path) {
        return Shell.quoted(path.toString());
    }
}
