package io.jarnetes.tests.support.labs;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * An ordinary user who may use Docker, with a home folder and a fresh clone in it. If the tests run
 * as root, this is a user without a name; otherwise it is the user who runs them.
 */
public final class Student implements AutoCloseable {

    private static final Path TOP = Checkout.root();
    private static final int ORDINARY_USER = 12345;

    /** Commits the working tree to a repository of its own, so that it can be cloned as it is. */
    private static final String PUBLISH =
            """
            set -e
            git init -q --bare ~/origin
            export GIT_DIR=~/origin GIT_WORK_TREE=%s
            git add --all
            %s
            git -c user.name=test -c user.email=test commit -q -m test
            unset GIT_DIR GIT_WORK_TREE
            git clone -q %s ~/origin ~/jarnetes
            rm -rf ~/origin
            """;

    /** The plugin may be in a folder that only the tests' own user can read. */
    private static final String COMPOSE =
            """
            mkdir -p ~/.docker ~/programs
            [ ! -d "${DOCKER_CONFIG:-}/cli-plugins" ] || cp -rL "$DOCKER_CONFIG/cli-plugins" ~/.docker/
            """;

    private static final String PROGRAMS =
            """
            set -e
            [ -n "${JARNETES_RUNTIME:-}" ] || %1$s/hack/package %2$s/programs.tar.gz
            cd %2$s
            cp -a %1$s/launcher/target/bundle/. programs
            cp %3$s jarnetes/docs/labs/member programs/bin/
            chmod -R a+rX programs
            """;

    private final Path home;
    private final String prefix;
    private final int uid;
    private final Map<String, String> variables = new HashMap<>();

    private Student(Path home, String beforeCommit, String cloneFlags) throws IOException {
        this.home = home;
        int own = (Integer) Files.getAttribute(home, "unix:uid");
        uid = own == 0 ? ORDINARY_USER : own;
        Tools tools = Tools.of(Map.of("HOME", home.toString())).patient();
        tools.ok(PUBLISH.formatted(TOP, beforeCommit, cloneFlags) + COMPOSE);
        if (own == 0) {
            tools.ok("chown -R %1$d:%1$d ~".formatted(uid));
            String socket = "\"${DOCKER_SOCKET:-/var/run/docker.sock}\"";
            prefix =
                    "setpriv --reuid=%1$d --regid=%1$d --groups=%2$s"
                            .formatted(uid, tools.ok("stat -c %g " + socket).strip());
        } else {
            prefix = "";
        }
        variables.put("HOME", home.toString());
        variables.put("DOCKER_CONFIG", home.resolve(".docker").toString());
    }

    /**
     * @param home an empty folder
     */
    public static Student onLinux(Path home) throws IOException {
        return new Student(home, "", "");
    }

    /**
     * A student whose clone is the worst that Windows can make: no symbolic links, no executable
     * bits, and CRLF in all files, as if git hadn't read {@code .gitattributes}.
     */
    public static Student onWindows(Path home) throws IOException {
        Student student =
                new Student(
                        home,
                        "git rm -q --cached :/.gitattributes",
                        "-c core.autocrlf=true -c core.symlinks=false");
        student.ok("find . -type f -exec chmod a-x {} + && grep -q $'\\r' docs/labs/member");
        return student;
    }

    /** Gives the student Jarnetes' programs, {@code member} and kubectl on the host. */
    public Student withTools() {
        Tools.of(Map.of())
                .patient()
                .ok(
                        PROGRAMS.formatted(
                                TOP, home, UpstreamPrograms.path("kubectl/usr/bin/kubectl")));
        return this;
    }

    /** Publishes the labs at these ports. */
    public Student with(WorkshopPorts ports) {
        variables.putAll(ports.variables());
        return this;
    }

    public Path checkout() {
        return home.resolve("jarnetes");
    }

    public Path programs() {
        return home.resolve("programs/bin");
    }

    public Map<String, String> variables() {
        return variables;
    }

    /** The words that run a command as the student. */
    public String prefix() {
        return prefix;
    }

    /** Runs a command at the top of the clone; it must succeed. */
    public String ok(String command) {
        return tools(command).ok(typed());
    }

    /** Repeats a command until its output contains a text. */
    public String until(String command, String wanted) {
        return tools(command).until(typed(), output -> output.contains(wanted));
    }

    private Tools tools(String command) {
        Map<String, String> env = new HashMap<>(variables);
        env.put("TYPED", command);
        return Tools.of(env).patient();
    }

    private String typed() {
        return "cd %s && PATH=%s:$PATH %s bash -c \"$TYPED\""
                .formatted(checkout(), programs(), prefix);
    }

    /** The files in the clone that belong to somebody else, one a line. */
    public String foreignFiles() {
        return ok("find . ! -user " + uid);
    }

    /** Stops all labs and deletes all that they have written. */
    public void startOver() {
        // It leaves volumes that no container has used, which the next test would find.
        ok(
                """
                docker compose run --rm -T start-over --all || exit
                for lab in compose/[01]* compose/etcd-playground/0*; do
                  docker volume ls -q -f dangling=true -f label=com.docker.compose.project=${lab##*/}
                done | xargs -r docker volume rm
                """);
    }

    @Override
    public void close() {
        startOver();
        ok("cd && rm -r jarnetes");
    }
}
