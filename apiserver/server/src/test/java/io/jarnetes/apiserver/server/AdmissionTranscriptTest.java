package io.jarnetes.apiserver.server;

import io.jarnetes.tests.support.Transcripts;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays the folders of {@code src/test/testdata/admission}, each with one server, in the format
 * of {@link AdmissionTranscript}. {@code -Dserver=URL} asks another server instead, such as
 * upstream's with the same flags.
 *
 * <p>Kubernetes 1.34 gives the same answers, but lacks the warnings about external IPs and CSI
 * tokens, and adds a diff of its own types when it refuses a node's change of a claim.
 */
@Timeout(120)
class AdmissionTranscriptTest {

    private static final String DATA = "src/test/testdata/admission/";

    @TempDir Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();

    @TestFactory
    Stream<DynamicTest> usualPlugins() throws Exception {
        return replay("usual");
    }

    @TestFactory
    Stream<DynamicTest> optionalPlugins() throws Exception {
        return replay(
                "optional",
                "--admission-control-config-file=" + DATA + "optional.yaml",
                "--disable-admission-plugins=DefaultTolerationSeconds,NamespaceLifecycle",
                "--enable-admission-plugins=AlwaysAdmit,AlwaysPullImages,DenyServiceExternalIPs,"
                        + "ExtendedResourceToleration,LimitPodHardAntiAffinityTopology,"
                        + "NamespaceAutoProvision,NamespaceExists,PodNodeSelector,"
                        + "OwnerReferencesPermissionEnforcement,PodTolerationRestriction");
    }

    private Stream<DynamicTest> replay(String folder, String... flags) throws Exception {
        String other = System.getProperty("server", "");
        URI url = other.isEmpty() ? opened(new ServedApi(dir, flags)).url() : URI.create(other);
        ServedClient client = opened(new ServedClient(url));
        HookServer hook = opened(new HookServer());
        return Transcripts.of(DATA + folder, () -> new AdmissionTranscript(client, hook));
    }

    private <T extends AutoCloseable> T opened(T resource) {
        open.add(resource);
        return resource;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }
}
