package io.jarnetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunTimeTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    command: [sleep, '1000'] | 1000
                    command: [/bin/sleep], args: [1.5m] | 90
                    args: [/bin/sh, -ec, 'echo a; sleep 5 && sleep 2; echo done'] | 7
                    command: [sh, -c, 'until up; do date; sleep 9; done'] | 1
                    command: [echo, sleep, '9'] | 1
                    image: pause-jobs | 1
                    command: [sleep, infinity] |
                    command: [sleep, '99999999999999999999'] |
                    image: 'registry.k8s.io/pause:3.10' |
                    image: agnhost, args: [pause] |
                    """)
    void aJobRunsAsLongAsItSleeps(String container, @Nullable Long seconds) {
        String yaml =
                "{metadata: {ownerReferences: [{apiVersion: batch/v1, kind: Job, controller: true}]},"
                        + " spec: {containers: [{"
                        + container
                        + "}]}}";
        assertThat(new RunTime(new Pod(KubeObject.of(TestObjects.yaml(yaml)))).life())
                .isEqualTo(seconds == null ? null : Duration.ofSeconds(seconds));
    }
}
