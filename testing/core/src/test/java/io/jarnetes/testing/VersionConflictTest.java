package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** JavaProjectsTest builds projects with real conflicts, and follows the advice. */
class VersionConflictTest {

    @Test
    void onlyALinkageErrorGetsTheVersionsAndTheAdvice() {
        Throwable linkage = new IllegalStateException(new NoSuchFieldError());
        assertThatThrownBy(() -> VersionConflict.check(linkage))
                .hasMessageFindingMatch("kubernetes-client (\\S+), kubernetes-client-api \\1,")
                .hasMessageContaining("depend on io.jarnetes:testing-core")
                .hasCause(linkage);
        assertThatCode(() -> VersionConflict.check(new IllegalStateException()))
                .doesNotThrowAnyException();
    }

    @Test
    void aJunitThatIsTooOldIsNamed() {
        assertThat(JunitVersions.tooOld("5.4.2").orElseThrow()).contains("5.4.2", "need JUnit 5.5");
        assertThat(JunitVersions.tooOld("5.14.4")).isEmpty();
    }

    @Test
    void junitIsComparedByItsMinorRelease() {
        assertThat(JunitVersions.conflict("5.14.4", "1.14.1")).isEmpty();
        assertThat(JunitVersions.conflict("6.1.3", "6.1.3")).isEmpty();
        assertThat(JunitVersions.conflict("1.14.4", "1.14.4")).isEmpty();
        assertThat(JunitVersions.conflict(null, "6.1.3")).isEmpty();
        assertThat(JunitVersions.conflict("5.14.4", "1.10.2").orElseThrow())
                .contains("Platform 1.10.2");
        assertThat(JunitVersions.conflict("5.14.4", "6.1.3").orElseThrow())
                .contains("testing-core");
    }
}
