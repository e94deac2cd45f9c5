package io.jarnetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.RunTime;
import io.jarnetes.kubemodel.simulated.Script;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how commands are read, and what the user is told about them. */
class RunTimeTest {

    private static final String JOB =
            "ownerReferences: [{apiVersion: batch/v1, kind: Job, controller: true}]";

    private static PodContainer container(String metadata, String fields, String spec) {
        String yaml = "{metadata: {%s}, spec: {restartPolicy: Never, containers: [{%s}], %s}}";
        return PodContainer.all(
                        new Pod(
                                KubeObject.of(
                                        TestObjects.yaml(yaml.formatted(metadata, fields, spec)))))
                .getFirst();
    }

    private static Duration time(@Nullable Long seconds) {
        return seconds == null ? Script.FOREVER : Duration.ofSeconds(seconds);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    command: [sleep, '1000'] | 1000
                    command: [/bin/sleep], args: [1.5m] | 90
                    args: [/bin/sh, -ec, 'echo a; sleep 5 && sleep 2; echo done'] | 7
                    command: [sh, -c, 'until up; do date; sleep 9; done'] | 1
                    command: [sh, -c, 'while true; do sleep 9; done'] | 1
                    command: [sh, -c, 'exit 1'] | 1
                    command: [echo, sleep, '9'] | 1
                    image: pause-jobs | 1
                    command: [sleep, infinity] |
                    command: [sleep, '99999999999999999999'] |
                    image: 'registry.k8s.io/pause:3.10' |
                    image: agnhost, args: [pause] |
                    """)
    void withoutChecksAJobRunsAsLongAsItSleepsAndSucceeds(String fields, @Nullable Long seconds) {
        RunTime run = new RunTime(container(JOB, fields, ""), false);
        assertThat(run.life()).isEqualTo(time(seconds));
        assertThat(run.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '§',
            textBlock =
                    """
                    echo a  'b  c' "d;e" # f ¦ 0 ¦ 0 ¦ a b  c d;e ¦
                    sleep 2; false ¦ 2 ¦ 1 ¦ ¦
                    false && sleep 9 && echo no; echo yes ¦ 0 ¦ 0 ¦ yes ¦
                    false; exit ¦ 0 ¦ 1 ¦ ¦
                    exit 300; sleep 9 ¦ 0 ¦ 44 ¦ ¦
                    set -e; false && true; echo a >&2; false; echo b ¦ 0 ¦ 1 ¦ a ¦
                    exec sleep 3; exit 1 ¦ 3 ¦ 0 ¦ ¦
                    echo a; echo $HOME; echo b; exit 2 ¦ 0 ¦ 2 ¦ a ¦ an echo with variables
                    echo a > /file ¦ 0 ¦ 0 ¦ ¦ an echo with variables
                    echo a | grep b ¦ 1 ¦ 0 ¦ ¦ its command
                    migrate --password=x; sleep 4; exit 3 ¦ 4 ¦ 3 ¦ ¦ the command "migrate"
                    TOKEN=x migrate ¦ 1 ¦ 0 ¦ ¦ its command
                    exit $CODE ¦ 1 ¦ 0 ¦ ¦ the command "exit"
                    sleep $(N) ¦ 1 ¦ 0 ¦ ¦ the command "sleep"
                    /bim/sleep 5 ¦ 1 ¦ 0 ¦ ¦ the command "/bim/sleep"
                    false || exit 3 ¦ 1 ¦ 0 ¦ ¦ its shell script
                    if up; then exit 1; fi ¦ 1 ¦ 0 ¦ ¦ its shell script
                    for i in 1 2; do work; done; exit 3 ¦ 1 ¦ 3 ¦ ¦ its shell script
                    if up; then exit 0; fi; exit 1 ¦ 1 ¦ 0 ¦ ¦ its shell script
                    up || down # then; exit 1 ¦ 1 ¦ 0 ¦ ¦ its shell script
                    echo "a ¦ 1 ¦ 0 ¦ ¦ its shell script
                    while true; do up && break; done ¦ 1 ¦ 0 ¦ ¦ its shell script
                    i=0; while true; do echo $i; sleep 1; done ¦ ¦ 0 ¦ ¦ its endless loop
                    tail -f /dev/null; exit 1 ¦ ¦ 0 ¦ ¦ the command "tail"
                    """)
    void theScriptOfAJobIsRead(
            String text,
            @Nullable Long seconds,
            int code,
            @Nullable String output,
            @Nullable String notRun) {
        PodContainer container =
                container(JOB, "command: [sh, -c, '%s']".formatted(text.replace("'", "''")), "");
        RunTime run = new RunTime(container, true);
        assertThat(run.life()).isEqualTo(time(seconds));
        assertThat(run.exitCode()).isEqualTo(code);
        assertThat(run.script().output())
                .extracting(Script.Output::text)
                .isEqualTo(output == null ? List.of() : List.of(output));
        assertThat(NotRun.of(container, run, new Simulation(true)))
                .startsWith(
                        notRun == null ? "Its command was read, not run." : "Not run: " + notRun)
                .doesNotContain("=x");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    image: nginx |
                    command: [frobnicate] |
                    command: ['sleep 5'] |
                    command: [sh, -c, sleep, '5'] |
                    args: [sleep, '5'] | 5
                    args: [wget, web], stdinOnce: true | 0
                    """)
    void otherPodsEndOnlyIfTheirCommandDoesOrSomebodyWaits(String fields, @Nullable Long seconds) {
        assertThat(new RunTime(container("", fields, ""), true).life()).isEqualTo(time(seconds));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    helm.sh/hook: test | image: web | 126
                    helm.sh/hook: test-success | args: [wget] | 126
                    helm.sh/hook: 'post-install, Test' | args: [wget] | 126
                    helm.sh/hook: test | args: [sh, -c, 'wget; echo done'] | 126
                    helm.sh/hook: test | args: [sh, -c, 'echo a > /data/a'] | 126
                    helm.sh/hook: test | args: [sh, -c, 'echo $A > /dev/null'] | 0
                    helm.sh/hook: test | args: [sh, -c, 'echo "a > b"; exit 3'] | 3
                    helm.sh/hook: test, jarnetes.io/exit-code: '0' | args: [wget] | 0
                    helm.sh/hook: test, jarnetes.io/exit-after: 1s | args: [wget] | 0
                    helm.sh/hook: test, jarnetes.io/exit-code: zero | args: [wget] | 126
                    helm.sh/hook: test, jarnetes.io/helm-test: 'false' | args: [wget] | 0
                    helm.sh/hook: post-install | args: [wget] | 0
                    | args: [wget], stdinOnce: true | 126
                    | args: [sh], stdinOnce: true, tty: true | 126
                    | args: [sh, -c, 'echo $A'], stdinOnce: true | 126
                    | args: [echo, a], stdinOnce: true | 0
                    jarnetes.io/exit-code: '2' | args: [wget], stdinOnce: true | 2
                    """)
    void aResultThatSomebodyWaitsForIsNotMadeUp(
            @Nullable String annotations, String fields, int code) {
        String metadata = annotations == null ? "" : "annotations: {" + annotations + "}";
        assertThat(new RunTime(container(metadata, fields, ""), true).exitCode()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    args: [sh], tty: true | false
                    tty: true | false
                    args: [sh] | true
                    args: [wget], tty: true | true
                    """)
    void onlyATerminalKeepsRunningUnderRestartAlways(String fields, boolean fails) {
        PodContainer container =
                container("", fields + ", stdinOnce: true, restartPolicy: Always", "");
        assertThat(new RunTime(container, true).failsAsNotRun()).isEqualTo(fails);
    }

    @Test
    void theEventNamesWhatWasAssumed() {
        PodContainer container =
                container(
                        "annotations: {jarnetes.io/exit-code: x}",
                        "livenessProbe: {}, lifecycle: {preStop: {httpGet: {}}, postStart: {sleep: {seconds: 1}}}, volumeMounts: [{name: v}]",
                        "securityContext: {runAsNonRoot: true}, volumes: [{name: v, nfs: {}}, {name: unused, nfs: {}}]");
        assertThat(NotRun.of(container, new RunTime(container, true), new Simulation(true)))
                .isEqualTo(
                        "Not run: the image's own command, the liveness probe, the preStop hook. It is"
                                + " assumed to keep running. Not checked: the nfs volume \"v\", whether the"
                                + " image's user is root. jarnetes.io/exit-code must be a number. "
                                + WorkerAdvice.LAB.text());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    nginx |
                    Registry.example:5000/a__b/c--d.e:V1.0-x |
                    [::1]:5000/a |
                    a@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef |
                    NGINX:latest | repository name (library/NGINX) must be lowercase
                    nginx: | invalid reference format
                    nginx::1 | invalid reference format
                    https://example.com/a | invalid reference format
                    a_-b | invalid reference format
                    a@sha256:0123456789abcdef0123456789abcdef | invalid checksum digest length
                    """)
    void imageNamesAreChecked(String image, @Nullable String fault) {
        assertThat(Images.invalid(image).orElse("valid")).endsWith(fault == null ? "valid" : fault);
    }
}
