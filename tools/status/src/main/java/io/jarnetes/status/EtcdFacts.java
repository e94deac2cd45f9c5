package io.jarnetes.status;

import io.jarnetes.cluster.advice.DataSource;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.observe.Conflict;
import io.jarnetes.cluster.observe.ObservedMember;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.cluster.state.MemberAdvice;
import io.jarnetes.cluster.text.EtcdRoot;
import io.jarnetes.etcd.access.reader.MemberReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What etcd's members answer, and what their folders hold. Members go by their names. */
public interface EtcdFacts {
    /**
     * @param quotaBytes 0 if it isn't known
     */
    record Space(long databaseBytes, long quotaBytes) {}

    /**
     * @param compacted etcd refuses a second compaction at the same revision
     * @param error why the keys can't be read; empty if they can
     */
    record Content(boolean compacted, Map<String, Integer> bytesByKey, String error) {}

    /**
     * A value that the encryption configuration can't read.
     *
     * @param provider empty if the value isn't encrypted
     * @param sameName whether the configuration has a key with this provider and name
     * @param lost whether no known key decrypts it
     */
    record Undecrypted(
            String key, String provider, String keyName, boolean sameName, boolean lost) {}

    /**
     * @param goodRevision that of the last good value; 0 if etcd's history has none
     * @param stray whether the key has never held an object, so that nothing depends on it
     * @param copy where the repair keeps the bad value
     */
    record Overwritten(long goodRevision, boolean stray, Path copy) {}

    CommandLines.Member member(String name);

    List<String> learners();

    /** etcd's newest list of its members; empty if none has told it. */
    List<MemberReader.Listed> list();

    List<MemberAdvice> unstarted();

    List<UpstreamTexts.Alarm> alarms(String member);

    /** 0 if the member doesn't tell. */
    long revision(String member);

    Optional<Conflict> conflict(List<String> members);

    /** etcd's error if its authentication refuses the API server. */
    Optional<String> denial(String member);

    /** Empty if etcd doesn't ask for client certificates. */
    Optional<ObservedMember.User> apiServerUser(String member);

    EtcdRoot root();

    /** Where the API server stores its objects, without a slash at the end. */
    String prefix();

    Space space(String member);

    /**
     * @param scan whether to read all keys for their sizes
     */
    Content content(String member, boolean scan);

    /** Absent if etcd can't be read. */
    Optional<List<Undecrypted>> undecrypted();

    /** Whether another encryption configuration reads one of the {@link #undecrypted} values. */
    boolean decryptsMore(Path config);

    /**
     * Absent if etcd can't be read, or if the value is good or may only lack its encryption key.
     */
    Optional<Overwritten> overwritten(String key);

    boolean hasWal(String member);

    /** Whether a start would accept the members' folders together. Ask only while none runs. */
    boolean formsOneCluster();

    /** Whether a running member's database is no longer the one in its folder. */
    boolean hasLostItsFolder(String member);

    /** Why a stopped member's files can't be read; absent if no damage is known. */
    Optional<String> damage(String member);

    /**
     * Every copy of the data, with the members' first. This reads them all. Absent if they can't be
     * compared, as in the process of {@code up} while a member runs.
     */
    Optional<List<DataSource>> sources();

    /** The error that has left {@link #sources} empty, if there was one. */
    Optional<String> sourcesFailure();
}
