package io.jarnetes.console.raft;

import io.jarnetes.base.probe.MemberState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The names of members by their IDs. */
public final class MemberNames {
    private final Map<Long, String> names = new HashMap<>();

    public MemberNames(List<MemberState> members) {
        members.forEach(member -> add(member.id(), member.name()));
    }

    void add(long id, String name) {
        names.putIfAbsent(id, name);
    }

    /** Null for 0, which is nobody; the ID itself for a stranger. */
    public @Nullable String of(long id) {
        return id == 0 ? null : names.getOrDefault(id, Long.toHexString(id));
    }
}
