package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Version;
import org.junit.jupiter.api.Test;

class VersionTest {

    @Test
    void theSdkKeepsItsFabric8() {
        assertThat(Version.clientVersion()).isEqualTo("7.5.2");
    }
}
