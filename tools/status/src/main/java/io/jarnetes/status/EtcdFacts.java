package io.jarnetes.status;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberFile;
import io.jarnetes.cluster.observe.Conflict;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.etcd.ctl.etcdctl.MemberReader;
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
     * @param lost whether no known key decrypts it
     */
    record Undecrypted(String key, String provider, String keyName, boolean lost) {}

    CommandLines.Member member(String name);

    List<String> learners();

    /** etcd's newest list of its members; empty if none has told it. */
    List<MemberReader.Listed> list();

    List<MemberFile.Advice> unstarted();

    List<UpstreamTexts.Alarm> alarms(String member);

    /** 0 if the member doesn't tell. */
    long revision(String member);

    Optional<Conflict> conflict(List<String> members);

    /** etcd's error if its authentication refuses the API server. */
    Optional<String> denial(String member);

    Space space(String member);

    /**
     * @param scan whether to read all keys for their sizes
     */
    Content content(String member, boolean scan);

    /** Absent if etcd can't be read. */
    Optional<List<Undecrypted>> undecrypted();

    boolean hasWal(String member);

    /** Whether a running member's database is no longer the one in its folder. */
    boolean hasLostItsFolder(String member);

    /** The revision in a stopped member's folder; 0 if that is damaged. */
    long storedRevision(String member);

    /** The stopped members whose folders are one cluster; empty if they are no majority. */
    List<String> storedMajority();

    /** The last entry that a folder's database has applied; -1 if it has no readable keys. */
    long storedIndex(Path folder);

    /** The folders etcd-N, including those of removed members. */
    List<Path> folders();

    /** The oldest first. */
    List<Path> snapshots();
}
