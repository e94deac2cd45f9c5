package io.jarnetes.apiserver.server.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.jarnetes.text.flags.FlagException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Flags of missing features are refused only if they would turn something on. */
class AbsentFlagsTest {

    private static String refusal(String... args) throws FlagException {
        ApiServerFlags flags = new ApiServerFlags();
        flags.parse(List.of(args));
        return String.valueOf(catchThrowable(flags::config));
    }

    @Test
    void defaultsOfUnsupportedFlagsAreAccepted() throws FlagException {
        assertThat(
                        refusal(
                                "--audit-policy-file=",
                                "--audit-webhook-mode=batch",
                                "--audit-webhook-batch-max-size=400",
                                "--audit-webhook-batch-throttle-enable=true",
                                "--disable-http2-serving=false",
                                "--kubernetes-service-node-port=0",
                                "--oidc-signing-algs=RS256",
                                "--oidc-username-claim=sub"))
                .contains("--etcd-servers must be specified")
                .doesNotContain("is not supported yet");
    }

    @Test
    void unsupportedFlagsAreRejected() throws FlagException {
        assertThat(refusal("--tracing-config-file=x", "--debug-socket-path=x"))
                .contains("--tracing-config-file is not supported yet: this server sends no traces")
                .contains("--debug-socket-path is not supported yet");
    }
}
