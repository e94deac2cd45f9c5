package io.jarnetes.challenges.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Challenge;
import io.jarnetes.challenges.Example;
import io.jarnetes.challenges.Summary;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.format.Folder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttemptsTest {

    @TempDir Path home;

    private static Attempt begin(Path dir, Path original) throws IOException {
        Folder folder = Challenge.read(Folder.read(original)).folder();
        Attempt.begin(dir, Summary.read(folder), original.toString());
        Files.write(ChallengeFiles.definition(dir), folder.zip());
        return Attempt.current(dir).orElseThrow();
    }

    @Test
    void dataInsideATeachersFolderIsIgnored() throws IOException {
        Path lab = new Example().write(home.resolve("lab"));
        begin(lab, lab);
        begin(lab.resolve("jarnetes-challenges/lab"), lab);
        Attempts attempts = new Attempts(null, Map.of(), lab);
        assertThat(attempts.find(".")).isEmpty();
        assertThat(attempts.newDir("lab")).isEqualTo(home.resolve("jarnetes-challenges/lab"));
    }

    @Test
    void theVariableHidesTheUsualFolderAlsoFromAConnectedShell() throws IOException {
        Path lab = new Example().write(home.resolve("lab"));
        Path own = begin(home.resolve("jarnetes-challenges/lab"), lab).dir();
        Path named = begin(home.resolve("data"), lab).dir();
        assertThat(inClass("").all()).isEmpty();
        assertThat(inClass(own.toString()).find("lab")).isEmpty();
        assertThat(inClass(named.toString()).find("").map(Attempt::dir)).contains(named);
    }

    private Attempts inClass(String connected) {
        return new Attempts(
                null,
                Map.of("JARNETES_CHALLENGES_DIR", "class", "JARNETES_DATA_DIR", connected),
                home);
    }

    @Test
    void namesakesHaveTheirOwnProgress() throws IOException {
        Path dir = home.resolve("data");
        begin(dir, new Example().write(home.resolve("week1/lab"))).recordSolved();
        Path other =
                new Example().replace("task.md", "Shop", "Bank").write(home.resolve("week2/lab"));
        assertThat(begin(dir, other).isSolved()).isFalse();
        assertThat(begin(dir, new Example().write(home.resolve("moved/lab"))).isSolved()).isTrue();
    }

    @Test
    void anEditOfTheFolderIsNoticed() throws IOException {
        Path lab = new Example().write(home.resolve("lab"));
        Attempt attempt = begin(home.resolve("data"), lab);
        assertThat(Original.stored(attempt).differsFrom(attempt)).isFalse();
        new Example().replace("sign.yaml", "closed", "shut").write(lab);
        assertThat(Original.stored(attempt).differsFrom(attempt)).isTrue();
    }
}
