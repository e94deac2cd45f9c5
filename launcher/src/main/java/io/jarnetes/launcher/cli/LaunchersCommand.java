package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.launcher.install.Installation;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code jarnetes launchers}. */
public final class LaunchersCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes launchers DIR

            Copies this jar into DIR, and writes scripts there that run it with this Java: jarnetes,
            and one under the name of each of upstream's programs. Run it again for a new jar.
            """;

    public LaunchersCommand() {
        super("launchers", USAGE);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        if (words.size() != 1 || words.getFirst().isEmpty()) {
            throw new UserException("`launchers` needs one folder: `jarnetes launchers DIR`");
        }
        File jar = new File(System.getProperty("java.class.path"));
        if (!jar.isFile()) {
            throw new UserException("this process doesn't run from a jar: use java -jar");
        }
        Path dir = Path.of(words.getFirst()).toAbsolutePath().normalize();
        try {
            UserShell shell = Platform.current().scriptShell();
            if (!Installation.create(jar.toPath(), dir, shell, invocation.out()).isOnPath()) {
                invocation.out().println("add that folder to PATH to call them by name");
            }
            return 0;
        } catch (IOException e) {
            throw UserException.because("can't install in " + dir, e);
        }
    }
}
