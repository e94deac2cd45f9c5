package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.objects.Lease;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.observe.LeaderLease;
import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out why the controller manager or the scheduler doesn't renew its Lease. */
record LeaseCheck(Evidence seen, Findings found) {

    /** A start waits for a shorter Lease to expire, such as one from another cluster's snapshot. */
    private static final int LONG_LEASE_SECONDS = 60;

    private static final String KUBECONFIG = "--kubeconfig=";

    void run() {
        for (CommandLines.Line line : seen.survey().lines().all()) {
            String name = line.component();
            if (LeaderLease.COMPONENTS.contains(name)
                    && seen.survey().options().components().holdsLease(name)
                    && !seen.healthy(name)
                    && !found.explains(name)) {
                holder(name);
                line.args().stream()
                        .filter(arg -> arg.startsWith(KUBECONFIG))
                        .forEach(arg ->
                                credentials(name, Path.of(arg.substring(KUBECONFIG.length()))));
            }
        }
    }

    private void holder(String name) {
        Lease lease = LeaderLease.of(seen.survey().get(LeaderLease.path(name)));
        if (lease.holder().isEmpty() || lease.holder().equals(seen.survey().identity())) {
            return;
        }
        found.explain(name);
        found.add(
                new Finding(
                        "lease-held",
                        "the Lease of %s is held by \"%s\", for %d s after each renewal"
                                .formatted(name, lease.holder(), lease.durationSeconds()),
                        List.of("unless that holder does the work, " + ComponentCheck.effect(name)),
                        List.of(
                                seen.cures()
                                        .kubectl("delete", "lease", name, "-n", "kube-system"))),
                lease.durationSeconds() > LONG_LEASE_SECONDS);
    }

    private void credentials(String name, Path kubeconfig) {
        Answer answer;
        try (ApiProbe own = ApiProbe.of(kubeconfig, seen.survey().limit())) {
            answer = own.ask(LeaderLease.path(name));
        } catch (IOException | TlsException | IllegalStateException e) {
            // The component ends with this error, which is a finding of its own.
            return;
        }
        if (answer.code() != 401 && answer.code() != 403) {
            return;
        }
        found.explain(name);
        Optional<Finding> rbac =
                found.all().stream().filter(each -> each.kind().equals("rbac")).findFirst();
        List<String> effects = List.of(ComponentCheck.effect(name));
        found.add(
                rbac.isPresent() && answer.code() == 403
                        ? rbac.get().withEffects(effects)
                        : new Finding(
                                "credentials",
                                "the API server refuses %s with %s: %s"
                                        .formatted(name, kubeconfig, answer.text()),
                                effects,
                                renew(name, kubeconfig)),
                true);
    }

    /** {@code pki repair} can't judge a token, so it replaces the file only once that is gone. */
    private List<String> renew(String name, Path kubeconfig) {
        List<String> commands = new ArrayList<>();
        if (kubeconfig.equals(seen.survey().lines().pki().resolve(name + ".kubeconfig"))) {
            Path aside = Path.of(kubeconfig + ".refused-" + kubeconfig.toFile().lastModified());
            commands.add(ShellSyntax.current().move(kubeconfig, aside));
        }
        commands.add(seen.cures().jarnetes("pki", "repair"));
        commands.add(seen.cures().jarnetes("member", "restart"));
        return commands;
    }
}
