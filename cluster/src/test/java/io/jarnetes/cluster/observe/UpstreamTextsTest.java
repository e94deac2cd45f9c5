package io.jarnetes.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.observe.UpstreamTexts.Alarm;
import io.jarnetes.cluster.observe.UpstreamTexts.Refusal;
import io.jarnetes.cluster.observe.UpstreamTexts.Refuser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpstreamTextsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
"""
BROKEN_WEBHOOK    | a.io    | Internal error occurred: failed calling webhook "a.io": access denied here
WEBHOOK           | a.io    | admission webhook "a.io" denied the request: failed calling webhook "b.io"
ODD_WEBHOOK       | a.io    | admission webhook "a.io" does not support dry run
VALIDATING_POLICY | p       | pods "x" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: ask admission webhook "a.io"
MUTATING_POLICY   | p       | deployments.apps "x" is forbidden: policy "p" denied request: exceeded quota: q
QUOTA             | policy  | pods "x" is forbidden: exceeded quota: policy, requested: pods=1
AUTHORIZATION     | u       | pods is forbidden: User "u" cannot create resource "pods"
MISSING_NAMESPACE | default | namespaces "default" not found
OTHER             | ``      | roles "exceeded quota: q" not found
OTHER             | ``      | pods "x" is forbidden: the label says failed quota: q
""")
    void onlyTheBeginningNamesTheRefuser(Refuser by, String name, String message) {
        assertThat(UpstreamTexts.refusal(message))
                .returns(by, Refusal::by)
                .returns(name, Refusal::name);
    }

    @Test
    void fullNodesAreCounted() {
        String message =
                "0/13 nodes are available: 1 node(s) were unschedulable, 12 Too many pods. preemption: none";
        assertThat(UpstreamTexts.hasFullNodes(message, 12)).isTrue();
        assertThat(UpstreamTexts.hasFullNodes(message, 2)).isFalse();
        assertThat(UpstreamTexts.hasFullNodes("a plugin says: 2 Too many pods.", 2)).isFalse();
    }

    @Test
    void alarmsMayLackAMemberAndIdsAreUnsigned() {
        List<String> errors =
                List.of(
                        "etcdserver: no leader",
                        "alarm:NOSPACE ",
                        "memberID:18446744073709551615 alarm:CORRUPT ");
        assertThat(UpstreamTexts.alarms(errors))
                .containsExactly(new Alarm(Health.NOSPACE, 0), new Alarm(Health.CORRUPT, -1));
    }

    @Test
    void aRefusalMayHaveAnyNumberOfPrefixes() {
        String prefix = "Internal error occurred: ";
        assertThat(UpstreamTexts.refusal(prefix.repeat(20_000) + "no").by())
                .isEqualTo(UpstreamTexts.refusal(prefix + "no").by());
    }
}
