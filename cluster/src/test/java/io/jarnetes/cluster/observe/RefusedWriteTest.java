package io.jarnetes.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.network.Answer;
import io.jarnetes.kubemodel.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words in a webhook's or a policy's own message don't change what a refusal means. */
class RefusedWriteTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    decision  | 400 | admission webhook "w" denied the request: not yet ready to handle it
                    decision  | 400 | admission webhook "w" denied the request: the scan resulted in errors
                    decision  | 403 | pods "a" is forbidden: exceeded quota: small, requested: pods=1
                    decision  | 422 | pods "a" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: you failed to configure limits
                    accident  | 422 | pods "a" is forbidden: ValidatingAdmissionPolicy 'p' denied request: failed to configure policy: no kind
                    accident  | 422 | pods "a" is forbidden: policy 'p' with binding 'b' denied request: expression 'object.x' resulted in error: no such key: x
                    accident  | 422 | Pod "a" is invalid: spec.restartPolicy: Unsupported value: "it denied the request"
                    accident  | 403 | pods "a" is forbidden: error looking up service account shop/gone: serviceaccount "gone" not found
                    temporary | 403 | pods "a" is forbidden: error looking up service account shop/default: serviceaccount "default" not found
                    temporary | 403 | pods "a" is forbidden: status unknown for quota: small, resources: pods
                    accident  | 403 | pods "a" is forbidden: expression 'object.x' resulted in error: no such key: x
                    accident  | 400 | admission webhook "w" does not support dry run
                    temporary | 500 | etcdserver: leader changed
                    """)
    void aRefusalIsReadFromItsBeginning(String meaning, int code, String message) {
        assertThat(UpstreamTexts.isDecision(new Answer(code, message, Json.of())))
                .isEqualTo(meaning.equals("decision"));
        assertThat(UpstreamTexts.isTemporary(message)).isEqualTo(meaning.equals("temporary"));
    }

    @Test
    void aTerminatingNamespaceIsNotADecision() {
        String status = "{\"details\": {\"causes\": [{\"reason\": \"NamespaceTerminating\"}]}}";
        assertThat(UpstreamTexts.isDecision(new Answer(403, "", Json.parse(status)))).isFalse();
    }
}
