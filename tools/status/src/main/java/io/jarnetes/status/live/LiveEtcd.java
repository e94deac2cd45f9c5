package io.jarnetes.status.live;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.snapshot.DataSources;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.advice.DataSource;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberFolders;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.keys.EncryptionFiles;
import io.jarnetes.cluster.keys.OverwrittenValues;
import io.jarnetes.cluster.keys.UnreadableValues;
import io.jarnetes.cluster.members.OneCluster;
import io.jarnetes.cluster.observe.Conflict;
import io.jarnetes.cluster.observe.ObservedMember;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.cluster.observe.UpstreamTexts.EtcdError;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.MemberAdvice;
import io.jarnetes.cluster.text.EtcdRoot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.reader.MemberReader;
import io.jarnetes.etcd.access.reader.MemberReader.Status;
import io.jarnetes.status.EtcdFacts;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks etcd's members, and reads their folders.
 *
 * @param outside see {@link LiveFacts#diagnose}
 */
record LiveEtcd(Observer observer, Path dir, boolean outside, DataSources copies)
        implements EtcdFacts {
    private ObservedMember observed(String name) {
        return observer.member(name).orElseThrow();
    }

    @Override
    public CommandLines.Member member(String name) {
        return observed(name).member();
    }

    @Override
    public List<String> learners() {
        return observer.members().stream()
                .map(ObservedMember::name)
                .filter(observer.lines()::isLearner)
                .toList();
    }

    @Override
    public List<MemberReader.Listed> list() {
        List<MemberReader.Listed> list = List.of();
        long newest = -1;
        // A member that is cut off may have an old list.
        for (ObservedMember member : observer.members()) {
            long applied = member.status().map(Status::applied).orElse(0L);
            if (applied > newest && !member.list().isEmpty()) {
                newest = applied;
                list = member.list();
            }
        }
        return list;
    }

    @Override
    public List<MemberAdvice> unstarted() {
        return observer.state().members().unstarted().stream()
                .map(advice -> MemberFolders.clearing(dir, advice))
                .toList();
    }

    @Override
    public List<UpstreamTexts.Alarm> alarms(String member) {
        return observed(member).alarms();
    }

    @Override
    public long revision(String member) {
        return observed(member).revision();
    }

    @Override
    public Optional<Conflict> conflict(List<String> members) {
        return outside
                ? Conflict.among(members.stream().map(this::observed).toList())
                : Optional.empty();
    }

    @Override
    public Optional<String> denial(String member) {
        return observed(member).deniesApiServer();
    }

    @Override
    public Optional<ObservedMember.User> apiServerUser(String member) {
        return observed(member).apiServerUser();
    }

    @Override
    public EtcdRoot root() {
        return observer.etcdRoot();
    }

    @Override
    public String prefix() {
        return observer.etcdPrefix();
    }

    @Override
    public Space space(String member) {
        ObservedMember asked = observed(member);
        return new Space(asked.status().map(Status::databaseBytes).orElse(0L), asked.quotaBytes());
    }

    @Override
    public Content content(String member, boolean scan) {
        try {
            MemberReader etcd = observed(member).asApiServer();
            Map<String, Integer> sizes = scan ? sizes(etcd) : Map.of();
            String key = observer.etcdPrefix() + "/health";
            EtcdError older = ObservedMember.errorOf(() -> etcd.value(key, revision(member) - 1));
            return new Content(older == EtcdError.COMPACTED, sizes, "");
        } catch (ClientException | TlsException e) {
            return new Content(false, Map.of(), String.valueOf(e.getMessage()));
        }
    }

    /** Empty if the API server's role doesn't cover all keys. */
    private static Map<String, Integer> sizes(MemberReader etcd) {
        Map<String, Integer> sizes = new TreeMap<>();
        try {
            etcd.scan("", stored -> sizes.put(stored.name(), stored.bytes()));
        } catch (ClientException e) {
            if (UpstreamTexts.etcdError(e) != EtcdError.DENIED) {
                throw e;
            }
        }
        return sizes;
    }

    @Override
    public Optional<List<Undecrypted>> undecrypted() {
        return ask(
                "undecrypted",
                values -> Optional.of(values.find().stream().map(LiveEtcd::describe).toList()));
    }

    @Override
    public boolean decryptsMore(Path config) {
        return ask(
                        "decrypts " + config,
                        values -> Optional.of(values.decryptsAny(config, values.find())))
                .orElse(false);
    }

    @Override
    public Optional<Overwritten> overwritten(String key) {
        return ask(
                        "overwritten " + key,
                        values -> new OverwrittenValues(observer, values).find(key))
                .map(found ->
                        new Overwritten(
                                found.good().map(MemberReader.Stored::revision).orElse(0L),
                                found.stray(),
                                found.copy()));
    }

    private interface Question<T> {
        Optional<T> answer(UnreadableValues values) throws IOException;
    }

    /** Empty if etcd or the encryption configuration can't be read. */
    private <T> Optional<T> ask(String name, Question<T> question) {
        return observer.once(
                name,
                () -> {
                    try (UnreadableValues values =
                            new UnreadableValues(observer, EncryptionFiles.of(dir))) {
                        return question.answer(values);
                    } catch (IOException e) {
                        return Optional.empty();
                    }
                });
    }

    private static Undecrypted describe(UnreadableValues.Item item) {
        StoredValues.Encoding encoding = StoredValues.encoding(item.stored().value());
        String provider = encoding.encrypted() ? encoding.provider() : "";
        return new Undecrypted(
                item.key(), provider, encoding.keyName(), item.sameName(), item.isLost());
    }

    @Override
    public boolean hasWal(String member) {
        return MemberData.exists(member(member).folder());
    }

    @Override
    public boolean formsOneCluster() {
        return observer.once(
                "one cluster", new OneCluster(dir, Policy.USUAL, observer.lines()::members)::holds);
    }

    @Override
    public boolean hasLostItsFolder(String member) {
        Path folder = member(member).folder();
        // A member closes its database for a moment to defragment it, and when it stops.
        return !hasWal(member)
                || (outside
                        && !MemberData.isInUse(folder)
                        && observed(member).healthNow().isHealthy()
                        && !MemberData.isInUse(folder));
    }

    @Override
    public Optional<String> damage(String member) {
        Path folder = member(member).folder();
        return outside
                ? observer.once("damage " + member, () -> DataSources.damage(folder))
                : Optional.empty();
    }

    @Override
    public Optional<List<DataSource>> sources() {
        return compared().sources();
    }

    @Override
    public Optional<String> sourcesFailure() {
        return compared().failure();
    }

    private record Compared(Optional<List<DataSource>> sources, Optional<String> failure) {}

    private Compared compared() {
        return observer.once(
                "sources",
                () -> {
                    try {
                        return new Compared(
                                copies.read(
                                        dir,
                                        observer.lines().members(),
                                        member -> outside || hasEnded(member)),
                                Optional.empty());
                    } catch (UserException e) {
                        return new Compared(Optional.empty(), Optional.of(Sentence.of(e)));
                    }
                });
    }

    private boolean hasEnded(String member) {
        return StateFile.read(dir).statuses().stream()
                .anyMatch(status ->
                        status.name().equals(member)
                                && status.state() != ComponentStatus.State.RUNNING);
    }
}
