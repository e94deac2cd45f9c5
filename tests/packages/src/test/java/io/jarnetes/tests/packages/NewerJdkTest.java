package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every program, and every way to start one, on a JDK that is newer than that of our flags. */
@Tag("packages")
class NewerJdkTest {

    @TempDir Path dir;

    private String run(String script) {
        return Tools.of(
                        Map.of(
                                "JAVA_HOME", UpstreamPrograms.path("newer-jdk/home").toString(),
                                "JARNETES_TRAINING", "off",
                                "TOP", Checkout.root().toString()))
                .patient()
                .ok("set -e; cd " + dir + "\n" + script);
    }

    /** A copy of the jar has had no trial, whatever has been done in this checkout. */
    @BeforeEach
    void copyTheJar() throws IOException {
        Files.copy(Checkout.path("launcher/target/jarnetes.jar"), dir.resolve("j.jar"));
    }

    /** {@code up} runs all servers. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aControlPlaneRunsADeployment(boolean trained) {
        if (trained) {
            run("JARNETES_JAR=$PWD/j.jar \"$TOP/hack/lib/train\" \"$TOP\" up");
        }
        String output =
                run(
                        """
                        export JARNETES_JAR=$PWD/j.jar
                        trap '"$TOP/hack/run" stop' EXIT
                        "$TOP/hack/run" up --detach --ephemeral-ports --members=1 --nodes=1
                        . jarnetes-data/jarnetes.env
                        kubectl create deployment web --image=nginx
                        kubectl rollout status deployment/web
                        "$TOP/hack/run" etcdctl snapshot save backup.db --dial-timeout=2m
                        "$TOP/hack/run" open backup.db -- kubectl get deployments
                        JAVA_TOOL_OPTIONS='-XX:+PrintCommandLineFlags' "$TOP/hack/run" version
                        """);
        assertThat(output).containsPattern("web +1/1").doesNotContain("WARNING");
        assertThat(output.contains("-XX:AOTCache=" + dir + "/j-jdk")).as(output).isEqualTo(trained);
    }

    @Test
    void aJvmThatRefusesAFlagRunsUntunedAndTheLogSaysWhy() {
        String output =
                run(
                        """
                        mkdir -p picky/bin
                        ln -s "$JAVA_HOME/release" picky
                        ln -s "$JAVA_HOME/bin/javac" picky/bin
                        cat > picky/bin/java << EOF
                        #!/bin/bash
                        exec "$JAVA_HOME/bin/java" "\\${@/UseSuperWord/UseNoSuchWord}"
                        EOF
                        chmod +x picky/bin/java
                        export JAVA_HOME=$PWD/picky JARNETES_JAR=$PWD/j.jar
                        "$TOP/hack/lib/train" "$TOP" up
                        "$TOP/hack/run" etcd --version
                        """);
        assertThat(output).contains("etcd Version: 3.");
        assertThat(dir.resolve("j-training.log"))
                .content()
                .contains("Unrecognized VM option 'UseNoSuchWord'", "so the programs run untuned");
        assertThat(dir).isDirectoryNotContaining("glob:**.{aot,flags}");
    }

    @Test
    void theLaunchersStartEveryProgram() {
        assertThat(run("\"$TOP/hack/install\" bin && bin/jarnetes launchers copy"))
                .doesNotContain("no tuning flags");
        assertThat(run("bin/etcd --version")).startsWith("etcd Version: 3.");
        assertThat(run("copy/etcdctl version")).startsWith("etcdctl version: 3.");
        assertThat(run("copy/etcdutl version")).startsWith("etcdutl version: 3.");
        assertThat(run("copy/jarnetes node --help")).contains("--kubeconfig");
        for (String server : List.of("apiserver", "controller-manager", "scheduler")) {
            assertThat(run("copy/kube-" + server + " --version")).startsWith("Kubernetes v1.");
        }
    }
}
