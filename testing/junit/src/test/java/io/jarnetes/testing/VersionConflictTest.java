package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** JavaProjectsTest builds projects with real conflicts, and follows the advice. */
class VersionConflictTest {

    private static final String API = "io.fabric8:kubernetes-client-api";
    private static final String NETTY = "io.netty:netty-common";

    private static Optional<String> explain(Throwable failure, String artifact, String version) {
        var versions = Map.of("io.fabric8:kubernetes-client", "8.0.0", artifact, version);
        return VersionConflict.explain(failure, name -> versions.getOrDefault(name, ""));
    }

    @Test
    void mixedPartsOfFabric8ExplainOnlyALinkageError() {
        Throwable linkage = new IllegalStateException(new NoSuchFieldError());
        assertThat(explain(linkage, API, "7.5.2"))
                .contains(
                        "the class path mixes Fabric8's kubernetes-client 8.0.0 with"
                                + " kubernetes-client-api 7.5.2: import the BOM"
                                + " io.fabric8:kubernetes-client-bom:7.5.2 in your build");
        assertThat(explain(linkage, API, "8.0.0")).isEmpty();
        assertThat(explain(new IllegalStateException(), API, "7.5.2")).isEmpty();
    }

    @Test
    void aLibraryIsBlamedOnlyIfItIsOldAndInvolved() {
        Throwable netty = new NoClassDefFoundError("io/netty/channel/IoHandler");
        assertThat(explain(netty, NETTY, "4.1.130.Final")).isPresent();
        assertThat(explain(netty, NETTY, "4.2.1.Final")).isEmpty();
        assertThat(explain(new NoClassDefFoundError("Other"), NETTY, "4.1.130.Final")).isEmpty();
    }

    @Test
    void anUnsupportedVersionIsNamed() {
        Throwable missing = new NoClassDefFoundError("io/fabric8/kubernetes/client/Config");
        assertThat(VersionConflict.explain(missing, name -> "6.5.1").orElseThrow())
                .endsWith("6.13 or newer, but the class path has 6.5.1");
        assertThat(VersionConflict.explain(missing, name -> "").orElseThrow()).endsWith("has none");
        assertThat(VersionConflict.explain(missing, name -> "6.13.0")).isEmpty();
        assertThat(JunitVersions.tooOld("5.4.2").orElseThrow()).contains("5.4.2", "need JUnit 5.5");
        assertThat(JunitVersions.tooOld("5.14.4")).isEmpty();
    }

    @Test
    void junitIsComparedByItsMinorRelease() {
        assertThat(JunitVersions.conflict("5.14.4", "1.14.1")).isEmpty();
        assertThat(JunitVersions.conflict("6.1.3", "6.1.3")).isEmpty();
        assertThat(JunitVersions.conflict("1.14.4", "1.14.4")).isEmpty();
        assertThat(JunitVersions.conflict(null, "6.1.3")).isEmpty();
        assertThat(JunitVersions.conflict("5.14.4", "1.10.2").orElseThrow()).contains("bom:5.10.2");
        assertThat(JunitVersions.conflict("5.14.4", "6.1.3").orElseThrow()).contains("bom:6.1.3");
    }
}
