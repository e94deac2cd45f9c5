package io.jarnetes.launcher.challenge.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionTest {

    @ParameterizedTest
    @CsvSource({
        "port 6443 for kube-apiserver is in use: stop what listens there, true",
        "etcd-1 has ended: bind: address already in use, true",
        "/my/port is in use by a running jarnetes, false",
        "a/challenge.yaml:4: apply failed: port 80 is in use, false"
    })
    void onlyATakenPortRepeatsTheStart(String error, boolean repeats) {
        assertThat(Session.isPortClash(error)).isEqualTo(repeats);
    }
}
