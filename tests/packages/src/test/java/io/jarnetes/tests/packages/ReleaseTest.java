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

/** {@code hack/release}, in a clone whose {@code hack/image} only prints its arguments. */
@Tag("scripts")
class ReleaseTest {

    private static final Path HACK = Checkout.path("hack");
    private static final String IMAGE = "registry.invalid/us/jarnetes";

    @TempDir Path dir;

    private Tools.Result release(String version, String tag, String image, String step)
            throws IOException {
        Files.writeString(dir.resolve("pom.xml"), "<version>" + version + "</version>\n");
        Path script = Files.createDirectories(dir.resolve("hack/lib")).resolveSibling("image");
        Files.writeString(script, "#!/bin/sh\necho \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return Tools.of(Map.of("RELEASE_TAG", tag, "IMAGE", image, "REGISTRY_PASSWORD", ""))
                .run(
                        "cd %s && cp %s/release hack && cp %2$s/lib/{build,flags} hack/lib && hack/release %s"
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
                        --join I:1.2.3 I:1.2.3-amd64 I:1.2.3-arm64
                        --join I:latest I:1.2.3-amd64 I:1.2.3-arm64
                        """);
        assertThat(release("2.0.0-rc1", "v2.0.0-rc1", IMAGE, "join").output())
                .startsWith("--join " + IMAGE + ":2.0.0-rc1 ")
                .hasLineCount(1);
    }
}
