package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An export must not repeat work that was done, such as a migration. */
class ExportFinishedTest extends WithEtcd {

    @BeforeAll
    void write() throws Exception {
        // Revisions 2 to 11.
        store("namespaces/shop", "v1 Namespace", "", "");
        job("done-complete", "Complete", "True");
        job("done-failed", "Failed", "True");
        job("done-nearly", "SuccessCriteriaMet", "True");
        job("done-later", "Suspended", "False");
        job("running", "Failed", "False");
        job("interrupted", "Suspended", "False");
        pod("done-succeeded", "Succeeded");
        pod("done-failed", "Failed");
        pod("server", "Running");

        job("done-later", "Failed", "True");
        store("namespaces/shop", "v1 Namespace", ",'deletionTimestamp':'2030-01-02T03:04:05Z'", "");
        job("interrupted", "Failed", "True");
        etcdctl("", "del --prefix /registry/");
    }

    private void job(String name, String condition, String status) throws Exception {
        store(
                "jobs/shop/" + name,
                "batch/v1 Job",
                "",
                ",'status':{'conditions':[{'type':'%s','status':'%s'}]}"
                        .formatted(condition, status));
    }

    private void pod(String name, String phase) throws Exception {
        store("pods/shop/" + name, "v1 Pod", "", ",'status':{'phase':'%s'}".formatted(phase));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ns/shop", "ns/shop --rev 11", "--deleted-since 11", "jobs --rev 11"})
    void finishedJobsAndPodsAreLeftOutAndNamed(String line) throws Exception {
        assertThat(registry("export " + line))
                .contains("name: running", "name: interrupted")
                .containsPattern("by name.*jobs/shop/done-complete.*jobs/shop/done-later")
                .doesNotContain("name: done");
    }

    @Test
    void theSameHoldsForPods() throws Exception {
        assertThat(registry("export pods --rev 11"))
                .contains("name: server", "pods/shop/done-failed, pods/shop/done-succeeded")
                .doesNotContain("name: done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --rev 11", " --deleted-since 11"})
    void aNamedOneIsExported(String flags) throws Exception {
        assertThat(registry("export jobs/shop/done-complete" + flags))
                .contains("name: done-complete", "will run again");
    }
}
