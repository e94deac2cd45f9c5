package io.jarnetes.apiserver.server.registry.managedfields;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Bounds the number of Update entries: the oldest ones are joined, one entry for each version. */
final class OldUpdates {

    private static final int MAX_ENTRIES = 10;
    private static final String MANAGER = "ancient-changes";

    private OldUpdates() {}

    static List<ManagedEntry> joined(List<ManagedEntry> entries) {
        if (entries.size() <= MAX_ENTRIES) {
            return entries;
        }
        List<ManagedEntry> all =
                entries.stream()
                        .filter(each -> !each.fields().isEmpty())
                        .sorted(ManagedEntry.ORDER)
                        .toList();
        long excess = all.stream().filter(each -> !each.isApply()).count() - MAX_ENTRIES;
        List<ManagedEntry> kept = new ArrayList<>();
        Map<String, ManagedEntry> oldest = new HashMap<>();
        for (ManagedEntry each : all) {
            ManagedEntry older = oldest.get(each.apiVersion());
            if (each.isApply() || (excess <= 0 && !each.manager().equals(MANAGER))) {
                kept.add(each);
            } else if (older == null) {
                oldest.put(each.apiVersion(), each);
            } else {
                FieldSet both = older.fields().addAll(each.fields());
                oldest.put(
                        each.apiVersion(),
                        new ManagedEntry(
                                MANAGER,
                                ManagedEntry.UPDATE,
                                each.apiVersion(),
                                each.time(),
                                "",
                                both));
                excess--;
            }
        }
        kept.addAll(oldest.values());
        return kept;
    }
}
