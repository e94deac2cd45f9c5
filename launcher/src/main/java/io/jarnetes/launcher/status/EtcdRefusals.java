package io.jarnetes.launcher.status;

import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.client.StoreProbe;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.advice.Cures;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.directory.MemberList;
import io.jarnetes.launcher.observe.MemberAnswers;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out why an etcd that runs refuses the API server: its authentication, or an alarm. */
record EtcdRefusals(Evidence seen, Findings found) {

    void run() {
        for (MemberAnswers member : seen.survey().members()) {
            if (member.answers()
                    && seen.fault(member.name()).isEmpty()
                    && !seen.survey().lines().isLearner(member.name())) {
                ask(member);
                return;
            }
        }
    }

    private void ask(MemberAnswers member) {
        // With authentication on, the JSON gateway refuses certificates and anonymous callers.
        if (!member.status().ok() && refusesLogin(member)) {
            return;
        }
        if (!member.row().health().startsWith("alarm ")) {
            return;
        }
        List<String> alarms = new ArrayList<>(Trees.texts(member.status().json(), "errors"));
        alarms.add(member.row().health());
        Optional<String> corrupt =
                alarms.stream().filter(alarm -> alarm.contains("CORRUPT")).findFirst();
        found.add(
                corrupt.map(this::corrupt).orElseGet(() -> new FullEtcd(seen, member).finding()),
                true);
        seen.survey().members().stream()
                .filter(MemberAnswers::answers)
                .forEach(each -> found.explain(each.name()));
    }

    private boolean refusesLogin(MemberAnswers member) {
        String refusal;
        try (StoreProbe etcd = seen.survey().connect(member)) {
            etcd.checkAccess("/registry/health");
            return false;
        } catch (ClientException | TlsException e) {
            refusal = String.valueOf(e.getMessage());
        }
        if (!ClientException.isDenial(refusal)) {
            return false;
        }
        Cures cures = seen.cures();
        Path root = seen.survey().lines().pki().resolve("etcd/root");
        found.add(
                new Finding(
                        "etcd-auth",
                        "etcd's authentication is enabled, and refuses the API server: " + refusal,
                        List.of("the API server can't read or write objects"),
                        seen.survey().options().insecureEtcd()
                                ? List.of(cures.etcdctl("auth", "disable", "--user", "root"))
                                : List.of(
                                        cures.jarnetes("pki", "etcd-root"),
                                        cures.etcdctl(
                                                "auth",
                                                "disable",
                                                "--cert",
                                                root + ".crt",
                                                "--key",
                                                root + ".key"))),
                true);
        return true;
    }

    /** The member is stopped first, so the others must have the quorum. */
    private boolean canReplace(MemberAnswers member) {
        List<String> voters = seen.survey().lines().voters();
        return !voters.contains(member.name())
                || MemberList.isQuorum(voters.size() - 1L, voters.size());
    }

    private Finding corrupt(String alarm) {
        List<MemberAnswers> members = seen.survey().members();
        Optional<MemberAnswers> named =
                members.stream()
                        .filter(member -> alarm.startsWith("memberID:" + member.id() + " "))
                        .findFirst();
        List<String> effects = new ArrayList<>(List.of("etcd refuses all writes"));
        List<String> commands = new ArrayList<>();
        if (named.isPresent() && canReplace(named.get())) {
            commands.addAll(
                    new MemberRepairs(seen, ListedMembers.newest(members))
                            .replacement(named.get()));
        } else {
            effects.add("if the alarm returns, only a snapshot can bring back the right data");
        }
        commands.add(seen.cures().etcdctl("alarm", "disarm"));
        return new Finding(
                "etcd-corrupt",
                "etcd has the alarm CORRUPT"
                        + named.map(member -> " for the data of " + member.name()).orElse(""),
                effects,
                commands);
    }
}
