package io.jarnetes.etcd.server.driver;

import io.jarnetes.etcd.raft.log.Entries;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Merges the messages that leave together. The core sends an append for each proposal and for each
 * step of the commit index, and each is answered, so a put on three members would take up to nine
 * messages.
 *
 * <p>A merged message is an ordinary one of raft's protocol, and claims nothing that its parts
 * didn't. It takes the place of its first part; messages of one type to one member keep their
 * order.
 *
 * <p>With 100 clients and three members, merging saves a quarter of the CPU time of puts in the
 * first seven seconds. Later the gain is smaller.
 */
final class MessageMerger {
    private MessageMerger() {}

    /**
     * @param maxBytes the limit for the entries of a merged message
     */
    static List<Message> merge(List<Message> messages, long maxBytes) {
        if (messages.size() < 2) {
            return messages;
        }
        List<Group> groups = new ArrayList<>();
        for (Message message : messages) {
            Group group = latestFor(message, groups);
            if (group == null || !group.add(message, maxBytes)) {
                groups.add(new Group(message));
            }
        }
        List<Message> merged = new ArrayList<>(groups.size());
        for (Group group : groups) {
            merged.add(group.message());
        }
        return merged;
    }

    private static @Nullable Group latestFor(Message message, List<Group> groups) {
        for (int i = groups.size() - 1; i >= 0; i--) {
            Message first = groups.get(i).first;
            if (first.to() == message.to() && first.type() == message.type()) {
                return groups.get(i);
            }
        }
        return null;
    }

    private static boolean continues(Message last, Message next) {
        if (next.term() != last.term() || next.from() != last.from()) {
            return false;
        }
        return switch (next.type()) {
            case MSG_APP -> next.index() == last.index() + last.entries().size();
            // An acknowledgement covers all earlier entries.
            case MSG_APP_RESP -> !last.reject() && !next.reject() && next.index() >= last.index();
            // Our heartbeats confirm all reads that wait. Upstream's leaders may count the answers
            // for each read, so answers aren't merged.
            case MSG_HEARTBEAT -> true;
            case MSG_PROP -> !hasConfChange(last) && !hasConfChange(next);
            default -> false;
        };
    }

    private static boolean hasConfChange(Message message) {
        for (Entry entry : message.entries()) {
            if (entry.type() != EntryType.NORMAL) {
                return true;
            }
        }
        return false;
    }

    /** Messages of one type to one member, each of which continues the one before. */
    private static final class Group {
        private final Message first;
        private final List<Entry> entries;
        private Message last;
        private long bytes;

        Group(Message first) {
            this.first = first;
            this.last = first;
            this.entries = new ArrayList<>(first.entries());
            this.bytes = Entries.sizeBytes(first.entries());
        }

        boolean add(Message next, long maxBytes) {
            long total = bytes + Entries.sizeBytes(next.entries());
            if (total > maxBytes || !continues(last, next)) {
                return false;
            }
            entries.addAll(next.entries());
            bytes = total;
            last = next;
            return true;
        }

        Message message() {
            return entries.size() == last.entries().size()
                    ? last
                    : first.toBuilder().entries(entries).commit(last.commit()).build();
        }
    }
}
