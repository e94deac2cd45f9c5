package io.jarnetes.launcher.status;

import io.jarnetes.etcd.ctl.client.ClientConfig;
import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.client.Security;
import io.jarnetes.etcd.ctl.client.StoreProbe;
import io.jarnetes.launcher.cluster.MemberAnswers;
import io.jarnetes.launcher.cluster.Survey;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Calls one member over gRPC, with the API server's certificate. */
final class EtcdCalls {

    private EtcdCalls() {}

    static StoreProbe connect(Survey survey, MemberAnswers member) {
        Path pki = survey.lines().pki();
        Path own = pki.resolve("apiserver-etcd-client");
        Security security =
                survey.options().insecureEtcd()
                        ? null
                        : new Security(
                                own + ".crt",
                                own + ".key",
                                pki.resolve("etcd/ca.crt").toString(),
                                false,
                                "");
        Duration limit = survey.limit();
        List<String> urls = List.of(member.member().clientUrl());
        return new StoreProbe(
                new ClientConfig(urls, limit, limit, limit, 0, 0, security, null), limit);
    }

    /** Why the API server can't read and write; empty if it can. */
    static String refusal(Survey survey, MemberAnswers member) {
        try (StoreProbe etcd = connect(survey, member)) {
            etcd.checkAccess("/registry/health");
            return "";
        } catch (ClientException | TlsException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
