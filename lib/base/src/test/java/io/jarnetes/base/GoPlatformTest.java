package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.os.Platform;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoPlatformTest {

    @ParameterizedTest
    @CsvSource({
        "Linux, amd64, linux/amd64",
        "Windows 11, amd64, windows/amd64",
        "Linux, aarch64, linux/arm64",
        "Mac OS X, x86_64, darwin/amd64",
        "Mac OS X, aarch64, darwin/arm64",
    })
    void platformsAreNamedAsInGo(String system, String machine, String name) {
        assertThat(GoPlatform.name(Platform.named(system), machine)).isEqualTo(name);
    }
}
