package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code hack/release}, in a clone with stand-ins for the programs that it calls. */
@Tag("packages")
class ReleaseTest {

    private static final Path HACK = Checkout.path("hack");
    private static final String IMAGE = "registry.invalid/us/jarnetes";

    @TempDir Path dir;

    private void script(String name, String text) throws IOException {
        Path script = dir.resolve(name);
        Files.createDirectories(script.getParent());
        Files.writeString(script, "#!/usr/bin/env bash\n" + text + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    private Tools.Result release(String version, String tag, String image, String step)
            throws IOException {
        Files.writeString(dir.resolve("pom.xml"), "<version>" + version + "</version>\n");
        script("hack/image", "echo \"$@\"");
        return Tools.of(Map.of("RELEASE_TAG", tag, "IMAGE", image, "REGISTRY_PASSWORD", ""))
                .run(
                        "cd %s && cp -R %s/{release,lib} hack && PATH=$PWD/bin:$PATH hack/release %s"
                                .formatted(dir, HACK, step));
    }

    @Test
    void theTagMustNameTheVersionAndTheImageItsRegistry() throws IOException {
        assertThat(release("1.2.3", "v1.2.3", IMAGE, "check")).isEqualTo(new Tools.Result("", 0));
        Tools.Result result = release("1.2.3", "v1.2.4", IMAGE, "join");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).endsWith("needs the tag v1.2.3\n").hasLineCount(1);
        assertThat(release("1.2.3", "v1.2.3", "", "check").output()).contains("IMAGE must be");
    }

    @Test
    void onlyAFinalVersionBecomesTheLatestImage() throws IOException {
        assertThat(release("1.2.3", "v1.2.3", IMAGE, "join").output().replace(IMAGE, "I"))
                .isEqualTo(
                        """
                        --join I:1.2.3-worker I:1.2.3-amd64-worker I:1.2.3-arm64-worker
                        --join I:1.2.3 I:1.2.3-amd64 I:1.2.3-arm64
                        --join I:latest-worker I:1.2.3-amd64-worker I:1.2.3-arm64-worker
                        --join I:latest I:1.2.3-amd64 I:1.2.3-arm64
                        --join I-worker I:1.2.3-amd64-worker I:1.2.3-arm64-worker
                        """);
        assertThat(release("2.0.0-rc1", "v2.0.0-rc1", IMAGE, "join").output())
                .contains(IMAGE + ":2.0.0-rc1 ", IMAGE + ":2.0.0-rc1-worker ")
                .hasLineCount(2);
    }

    @Test
    void bothImagesArePushed() throws IOException {
        script("bin/dpkg", "echo arm64");
        assertThat(release("1.2.3", "v1.2.3", IMAGE, "image").output().replace(IMAGE, "I"))
                .isEqualTo("--push I:1.2.3-arm64\n--worker --push I:1.2.3-arm64-worker\n");
    }

    /** Runs the step {@code files}, and lists the files, with the contents of Maven's archives. */
    private String filesOn(String architecture, String machine) throws IOException {
        script("bin/dpkg", "echo " + architecture);
        script("bin/uname", "[ $1 = -s ] && echo Linux || echo " + machine);
        script(
                "hack/package",
                """
                [[ $1 = --maven* ]] || exec touch "${@: -1}" launcher/target/jarnetes.jar
                mkdir -p "$2/io/jarnetes/runtime/1-SNAPSHOT" && cd "$_"
                touch maven-metadata.xml runtime-1-20260101.120000-1.{pom,jar}
                [ $1 = --maven-small ] || touch runtime-1-20260101.120000-1-linux-$(uname -m).jar
                """);
        String list =
                " && cd launcher/target/release && ls && cat *maven* | tar -tiz | grep -o '[^/]*$'";
        return release("1-SNAPSHOT", "v1-SNAPSHOT", IMAGE, "files" + list).output();
    }

    @Test
    void everyRepositoryIsWholeAndComesFromOneMachine() throws IOException {
        script("bin/gh", "echo \"$@\"");
        assertThat(filesOn("arm64", "aarch64").lines())
                .containsExactlyInAnyOrder(
                        "jarnetes-1-SNAPSHOT-linux-aarch64.tar.gz",
                        "jarnetes_1-SNAPSHOT_arm64.deb",
                        "jarnetes-1-SNAPSHOT-maven-linux-aarch64.tar.gz",
                        "runtime-1-SNAPSHOT.pom",
                        "runtime-1-SNAPSHOT.jar",
                        "runtime-1-SNAPSHOT-linux-aarch64.jar");
        assertThat(release("1", "v1", IMAGE, "publish").output()).contains("has no jarnetes.jar");
        assertThat(filesOn("amd64", "x86_64").lines())
                .containsExactlyInAnyOrder(
                        "jarnetes.jar",
                        "jarnetes-1-SNAPSHOT-linux-x86_64.tar.gz",
                        "jarnetes_1-SNAPSHOT_amd64.deb",
                        "jarnetes-1-SNAPSHOT-maven-linux-x86_64.tar.gz",
                        "runtime-1-SNAPSHOT.pom",
                        "runtime-1-SNAPSHOT.jar",
                        "runtime-1-SNAPSHOT-linux-x86_64.jar",
                        "jarnetes-1-SNAPSHOT-maven.tar.gz",
                        "runtime-1-SNAPSHOT.pom",
                        "runtime-1-SNAPSHOT.jar");
        assertThat(release("1", "v1", IMAGE, "publish").output())
                .contains(" jarnetes.jar ", "JARNETES_IMAGE=" + IMAGE + ":1");
    }
}
