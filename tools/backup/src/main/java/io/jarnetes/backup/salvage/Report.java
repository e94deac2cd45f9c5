package io.jarnetes.backup.salvage;

import java.util.List;
import java.util.Map;

/**
 * What was salvaged, and what was not.
 *
 * @param values the number of values from each origin that gave any, without deletions
 * @param uncertain how many of the values may never have been stored
 * @param unreadablePages damaged or missing pages; a lower bound if branch pages are among them
 * @param lostRevisions a lower bound for the revisions since the last compaction of which nothing
 *     was found
 * @param compacted the revision of the last compaction; 0 if none is known
 * @param notes whole sentences about the damage
 */
public record Report(
        Map<Provenance.Origin, Long> values,
        long uncertain,
        long pages,
        long unreadablePages,
        long walEntries,
        long unreadableWalBytes,
        long lostRevisions,
        long compacted,
        List<String> notes) {}
