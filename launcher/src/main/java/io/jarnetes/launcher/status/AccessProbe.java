package io.jarnetes.launcher.status;

import io.jarnetes.launcher.cluster.LeaderLease;
import io.jarnetes.launcher.cluster.Survey;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;

/**
 * Tests whether the API server accepts the other components. Health checks can't tell, because they
 * run as the administrator, who bypasses authorization.
 */
public record AccessProbe(Answer answer) {

    /** Reads the scheduler's Lease with the scheduler's credentials. */
    public static AccessProbe run(Survey survey) {
        try (ApiProbe scheduler =
                ApiProbe.of(
                        survey.lines().pki().resolve("kube-scheduler.kubeconfig"),
                        survey.limit())) {
            return new AccessProbe(scheduler.ask(LeaderLease.path("kube-scheduler")));
        } catch (IOException | TlsException | IllegalStateException e) {
            return new AccessProbe(Answer.none(String.valueOf(e.getMessage())));
        }
    }

    public boolean accepted() {
        return answer.ok() || answer.code() == 404;
    }

    boolean refused() {
        return answer.code() == 401 || answer.code() == 403;
    }
}
