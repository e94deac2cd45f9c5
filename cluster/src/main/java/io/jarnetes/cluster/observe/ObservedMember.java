package io.jarnetes.cluster.observe;

import io.jarnetes.base.tls.Subjects;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.UpstreamTexts.Alarm;
import io.jarnetes.cluster.observe.UpstreamTexts.EtcdError;
import io.jarnetes.cluster.state.Fault;
import io.jarnetes.cluster.text.EtcdRoot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.Security;
import io.jarnetes.etcd.access.reader.MemberReader;
import io.jarnetes.etcd.access.reader.MemberReader.Status;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The questions of an {@link Observer} to one member of etcd. They go over gRPC, because the JSON
 * gateway refuses certificates once etcd's authentication is on.
 *
 * <p>With authentication but no client certificates, etcd refuses every call. The pages {@code
 * /health} and {@code /version} then stand in, and the leader is unknown.
 */
public record ObservedMember(Observer observer, CommandLines.Member member) {
    /**
     * @param reach OK if the member answers, even with a refusal; otherwise SILENT or UNKNOWN
     * @param late whether the time limit has passed
     */
    record Contact(Health reach, boolean late, Optional<Status> status) {}

    /**
     * @param exists whether etcd's authentication has a user of this name
     */
    public record User(String name, boolean exists) {}

    public String name() {
        return member.name();
    }

    /**
     * The connection with etcdctl's certificate.
     *
     * @throws TlsException if the certificates can't be used
     */
    public MemberReader reader() {
        return connection("reader", () -> reader(EtcdAccess.CLIENT));
    }

    /** The connection with the API server's certificate, which may read all objects. */
    public MemberReader asApiServer() {
        return connection(
                "as API server",
                () -> reader(apiServerFiles().getFirst(), apiServerFiles().getLast()));
    }

    /** The certificate and its key. */
    private List<Path> apiServerFiles() {
        Optional<Path> certificate = observer.file("kube-apiserver", "etcd-certfile");
        Optional<Path> key = observer.file("kube-apiserver", "etcd-keyfile");
        String usual = "apiserver-etcd-client";
        // The user's own files may be in another container.
        return certificate.isPresent() && key.isPresent() && Files.exists(key.get())
                ? List.of(certificate.get(), key.get())
                : List.of(observer.pki().certificate(usual), observer.pki().key(usual));
    }

    /** Who the API server is for etcd; empty if etcd doesn't ask for client certificates. */
    public Optional<User> apiServerUser() {
        if (observer.options().insecureEtcd()) {
            return Optional.empty();
        }
        String name = Subjects.commonName(Pem.certificates(apiServerFiles().getFirst()).getFirst());
        try {
            asApiServer().checkUser(name);
            return Optional.of(new User(name, true));
        } catch (ClientException e) {
            return UpstreamTexts.isAnonymous(e)
                    ? Optional.empty()
                    : Optional.of(new User(name, false));
        }
    }

    /** How etcdctl becomes root at this member, which must answer. This needs no quorum. */
    EtcdRoot root() {
        try {
            var _ = reader().value("\0", 0);
            return isCurrent() && errorOf(reader()::tryLogin) != EtcdError.AUTH_OFF
                    ? EtcdRoot.CERTIFICATE
                    : EtcdRoot.NOT_NEEDED;
        } catch (ClientException e) {
            if (UpstreamTexts.etcdError(e) != EtcdError.DENIED) {
                return EtcdRoot.NOT_NEEDED;
            }
            return UpstreamTexts.isAnonymous(e) ? EtcdRoot.PASSWORD : EtcdRoot.CERTIFICATE;
        }
    }

    /**
     * A connection that fails to open is tried again, because the certificates may be repaired
     * before the next call.
     */
    private MemberReader connection(String user, Supplier<MemberReader> open) {
        try {
            return once(user, open);
        } catch (TlsException e) {
            observer.forget(key(user));
            throw e;
        }
    }

    private MemberReader reader(String client) {
        return reader(observer.pki().certificate(client), observer.pki().key(client));
    }

    /** A new connection, which ends with the observer. It reads the files at once. */
    public MemberReader reader(Path certificate, Path key) {
        Security security =
                observer.options().insecureEtcd()
                        ? null
                        : EtcdAccess.security(observer.lines().pki(), certificate, key);
        ClientConfig config = EtcdAccess.config(List.of(), security, observer.limit());
        MemberReader reader = new MemberReader(config, member.clientUrl(), observer.limit());
        // Otherwise, a member that has ended would cost each question its whole time limit.
        reader.failFast();
        observer.whenClosed(reader::close);
        return reader;
    }

    Contact contact() {
        return once("contact", this::contactAgain);
    }

    private Contact contactAgain() {
        if (isPaused()) {
            return new Contact(Health.SILENT, false, Optional.empty());
        }
        long began = System.nanoTime();
        Health reach;
        try {
            return new Contact(Health.OK, false, Optional.of(reader().status()));
        } catch (TlsException e) {
            reach = Health.UNKNOWN;
        } catch (ClientException e) {
            reach = UpstreamTexts.etcdError(e) == EtcdError.DENIED ? Health.OK : Health.SILENT;
        }
        boolean late = System.nanoTime() - began >= observer.limit().toNanos();
        return new Contact(reach, late, Optional.empty());
    }

    /** Such a member keeps its connections open, so only a time limit would end a question. */
    boolean isPaused() {
        return observer.state().hasFault(name(), Fault.PAUSED);
    }

    public boolean answers() {
        return contact().reach() == Health.OK;
    }

    /** Empty if the member is silent, or if authentication is on and we have no certificate. */
    public Optional<Status> status() {
        return contact().status();
    }

    /** Like {@link #status}, but asks again. */
    public Optional<Status> statusNow() {
        return contactAgain().status();
    }

    /** 0 if it isn't known. */
    public long revision() {
        return status().map(Status::revision).orElse(0L);
    }

    /** The members that this one knows; empty if it doesn't tell, as a learner doesn't. */
    public List<MemberReader.Listed> list() {
        return status().isEmpty() || isLearner()
                ? List.of()
                : once("list", () -> ask(MemberReader::members).orElse(List.of()));
    }

    public List<Alarm> alarms() {
        return alarms(contact());
    }

    private static List<Alarm> alarms(Contact contact) {
        return UpstreamTexts.alarms(contact.status().map(Status::errors).orElse(List.of()));
    }

    public Health health() {
        return health(contact(), this::quorumRead);
    }

    /** Like {@link #health}, but asks again. */
    public Health healthNow() {
        return health(contactAgain(), this::quorumReadAgain);
    }

    boolean leads() {
        return status().map(own -> own.leader() == own.id())
                .orElseGet(() -> metric("etcd_server_is_leader") == 1);
    }

    String version() {
        return status().map(Status::version)
                .orElseGet(() ->
                        page("/version").json().path("etcdserver").asString(ComponentHealth.NONE));
    }

    private Health health(Contact contact, Supplier<EtcdError> read) {
        if (contact.reach() == Health.OK && contact.status().isEmpty()) {
            return UpstreamTexts.health(page("/health"));
        }
        List<Alarm> alarms = alarms(contact);
        return alarms.isEmpty() ? healthWithoutAlarms(contact, read) : alarms.getFirst().kind();
    }

    private static Health healthWithoutAlarms(Contact contact, Supplier<EtcdError> read) {
        if (contact.reach() != Health.OK) {
            return contact.reach();
        }
        Status status = contact.status().orElse(null);
        if (status != null && status.leader() == 0) {
            return Health.NO_LEADER;
        }
        // etcd checks permissions only after the quorum has confirmed the read.
        return switch (read.get()) {
            case NONE, DENIED -> status != null && status.learner() ? Health.LEARNER : Health.OK;
            default -> Health.READS_FAIL;
        };
    }

    /** Whether it has made a linearizable read, whatever its alarms are. */
    public boolean isCurrent() {
        return healthWithoutAlarms(contact(), this::quorumRead).isHealthy();
    }

    /** Like {@link #isCurrent}, but asks again. */
    public boolean isCurrentNow() {
        return healthWithoutAlarms(contactAgain(), this::quorumReadAgain).isHealthy();
    }

    private EtcdError quorumRead() {
        return once("read", this::quorumReadAgain);
    }

    private EtcdError quorumReadAgain() {
        // A leader that is cut off keeps the read waiting until it notices.
        if (observer.state().hasFault(name(), Fault.CUT_OFF)
                && !observer.lines().voters().equals(List.of(name()))) {
            return EtcdError.OTHER;
        }
        EtcdError error = errorOf(reader()::checkQuorum);
        // A learner makes such a read only for its own health check.
        return error == EtcdError.LEARNER && page("/health?exclude=NOSPACE&exclude=CORRUPT").ok()
                ? EtcdError.NONE
                : error;
    }

    private boolean isLearner() {
        return status().map(Status::learner).orElse(false);
    }

    /** 0 if it isn't known. etcd 3.5 has it only in its metrics. */
    public long quotaBytes() {
        long quota = status().map(Status::quotaBytes).orElse(0L);
        return quota != 0 || !answers() ? quota : metric("etcd_server_quota_backend_bytes");
    }

    /** 0 if it isn't known. */
    public long databaseBytes() {
        return status().map(Status::databaseBytes)
                .orElseGet(() -> metric("etcd_mvcc_db_total_size_in_bytes"));
    }

    private long metric(String name) {
        return UpstreamTexts.metric(page("/metrics").text(), name);
    }

    /** etcd's error if its authentication keeps the API server from its objects. */
    public Optional<String> deniesApiServer() {
        return deniesApiServer(observer.etcdPrefix() + "/health");
    }

    /** etcd's error if its authentication keeps the API server from reading or writing a key. */
    public Optional<String> deniesApiServer(String key) {
        try {
            checkApiServer(key);
            return Optional.empty();
        } catch (ClientException e) {
            return Optional.of(e.text())
                    .filter(_ -> UpstreamTexts.etcdError(e) == EtcdError.DENIED);
        } catch (TlsException e) {
            return Optional.empty();
        }
    }

    /** Like {@link #deniesApiServer(String)}, but throws every error. */
    public void checkApiServer(String key) {
        // The trial write is an entry in the Raft log, so it is made only where it can fail.
        if (isCurrent()
                && (quorumRead() == EtcdError.DENIED
                        || errorOf(reader()::tryLogin) != EtcdError.AUTH_OFF)) {
            asApiServer().checkAccess(key);
        }
    }

    /** Empty if the member refuses, or doesn't answer. */
    <T> Optional<T> ask(Function<MemberReader, T> question) {
        try {
            return Optional.of(question.apply(reader()));
        } catch (ClientException e) {
            return Optional.empty();
        }
    }

    public static EtcdError errorOf(Runnable call) {
        try {
            call.run();
            return EtcdError.NONE;
        } catch (ClientException e) {
            return UpstreamTexts.etcdError(e);
        }
    }

    /** For what no call tells, or none without a certificate. These pages need no user. */
    private Answer page(String path) {
        PkiDirectory pki = observer.options().insecureEtcd() ? null : observer.pki();
        try (ApiProbe http = ApiProbe.member(member.clientUrl(), pki, observer.limit())) {
            return http.ask(path);
        } catch (UserException | TlsException | IllegalStateException badCertificates) {
            return Answer.none("");
        }
    }

    private <T> T once(String question, Supplier<T> work) {
        return observer.once(key(question), work);
    }

    private String key(String question) {
        return name() + ": " + question;
    }
}
