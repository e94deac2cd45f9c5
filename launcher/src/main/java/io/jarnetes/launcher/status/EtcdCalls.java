package io.jarnetes.launcher.status;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.ctl.client.Client;
import io.jarnetes.etcd.ctl.client.ClientConfig;
import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.client.ClientLog;
import io.jarnetes.etcd.ctl.client.Method;
import io.jarnetes.etcd.ctl.client.Security;
import io.jarnetes.etcd.ctl.rpc.Deadline;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.launcher.cluster.MemberAnswers;
import io.jarnetes.launcher.cluster.Survey;
import io.jarnetes.text.pem.TlsException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Calls one member over gRPC, with the API server's certificate. */
final class EtcdCalls implements AutoCloseable {

    private final Client client;
    private final Duration limit;

    EtcdCalls(Survey survey, MemberAnswers member) {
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
        this.limit = survey.limit();
        this.client =
                new Client(
                        new ClientConfig(
                                List.of(member.member().clientUrl()),
                                limit,
                                limit,
                                limit,
                                0,
                                0,
                                security,
                                null),
                        new ClientLog(OutputStream.nullOutputStream(), false, "status"));
    }

    /** Why the API server can't read and write; empty if it can. */
    static String refusal(Survey survey, MemberAnswers member) {
        ByteString key = ByteString.copyFromUtf8("/registry/health");
        // etcd checks the permissions of both branches, and no key has a negative version.
        TxnRequest never =
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder().setKey(key).setVersion(-1))
                        .addSuccess(
                                RequestOp.newBuilder()
                                        .setRequestPut(PutRequest.newBuilder().setKey(key)))
                        .build();
        try (EtcdCalls etcd = new EtcdCalls(survey, member)) {
            etcd.range(RangeRequest.newBuilder().setKey(key));
            etcd.client.call(
                    Method.write("KV/Txn", TxnResponse.parser()),
                    never,
                    Deadline.forServer(etcd.limit));
            return "";
        } catch (ClientException | TlsException e) {
            return String.valueOf(e.getMessage());
        }
    }

    RangeResponse range(RangeRequest.Builder request) {
        return client.call(
                Method.read("KV/Range", RangeResponse.parser()),
                request.setSerializable(true).build(),
                Deadline.forServer(limit));
    }

    @Override
    public void close() {
        client.close();
    }
}
