package io.jarnetes.tests.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.labs.Lesson;
import io.jarnetes.tests.support.labs.LessonShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the lessons' script {@code member} does without Docker when a student slips. */
@Tag("labs")
class MemberTest {

    @TempDir static Path programs;
    @TempDir Path home;

    @BeforeAll
    static void install() {
        LessonShell.install(programs);
    }

    private List<String> type(String... commands) throws IOException {
        LessonShell shell = LessonShell.onTestPorts(home);
        shell.program("member", Files.readString(Lesson.ENGLISH.resolve("member")));
        return shell.type(List.of(commands), programs, Map.of()).stream()
                .map(lines -> String.join("\n", lines))
                .toList();
    }

    @Test
    void aMemberThatIsStartedTwiceCanStillBeStopped() throws IOException {
        assertThat(
                        type(
                                "member start 0; pid=$(cat etcd-0.pid)",
                                "member start 0",
                                "member start 0 --quota-backend-bytes=8000000 || echo failed",
                                "member pause 0; member stop 0; ps -o stat= -p $pid | grep -v Z",
                                "member stop 0"))
                .containsExactly(
                        "",
                        "member: etcd-0 already runs",
                        "member: etcd-0 already runs; stop it first to give it other flags\nfailed",
                        "",
                        "member: etcd-0 isn't running");
    }

    /** This {@code ps} sees what the real one sees during an exec. */
    @Test
    void aStartFailsOnlyIfTheProcessHasEnded() throws IOException {
        assertThat(
                        type(
                                "(ps() { echo '[bash]'; }; export -f ps; member start 0)",
                                "(etcd() { echo broken; }; export -f etcd; member start 2)"))
                .containsExactly("", "member: etcd-2 has ended: broken");
    }

    @Test
    void anOldProcessIdIsNotSignalled() throws IOException {
        assertThat(type("echo $$ > etcd-1.pid; member kill 1", "echo alive"))
                .containsExactly("member: etcd-1 isn't running", "alive");
    }

    @Test
    void joinWaitsForTheClusterAndThenSaysThatTimeRanOut() throws IOException {
        String join = "ETCDCTL_DIAL_TIMEOUT=100ms ETCDCTL_COMMAND_TIMEOUT=100ms member join 3";
        assertThat(type("MEMBER_WAIT=1 " + join + " 2>&1 | tail -1; ls etcd-3.pid etcd3 2>&-"))
                .containsExactly(
                        "member: time ran out: the cluster that etcd-3 should join hasn't answered"
                                + " in 1 seconds");
    }
}
