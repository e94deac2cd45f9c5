package io.jarnetes.etcd.access.reader;

import java.util.ArrayList;
import java.util.List;

/** Collects changes, and hands them on only when their revision is complete. */
public final class WholeRevisions {
    /** One revision may delete the whole store. Beyond this, its values are left out. */
    private static final long MAX_VALUE_BYTES = 16 << 20;

    private final List<KeyChange> changes = new ArrayList<>();
    private int complete;
    private long valueBytes;

    public void add(KeyChange change) {
        if (changes.isEmpty()
                || changes.getLast().after().revision() != change.after().revision()) {
            complete = changes.size();
            valueBytes = 0;
        }
        valueBytes += change.valueBytes();
        changes.add(valueBytes > MAX_VALUE_BYTES ? change.withoutValues() : change);
    }

    /**
     * @param ended whether the last revision is complete too
     */
    public List<KeyChange> take(boolean ended) {
        List<KeyChange> whole = changes.subList(0, ended ? changes.size() : complete);
        List<KeyChange> taken = List.copyOf(whole);
        whole.clear();
        complete = 0;
        return taken;
    }
}
